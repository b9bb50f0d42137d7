package dev.plumb.engine;

import dev.plumb.engine.handler.MarkerOwners;
import dev.plumb.engine.task.InventoryUpdater;
import dev.plumb.engine.task.RunHosts;
import dev.plumb.engine.task.TaskContext;
import java.util.function.Predicate;

/**
 * What the plays of a run share.
 *
 * @param forceHandlers whether every play runs handlers also on hosts where a task failed
 * @param accepts whether to run the task of this name, as the user decides meanwhile
 */
public record PlayContext(
    TaskContext tasks,
    RunHosts hosts,
    InventoryUpdater inventory,
    MarkerOwners markers,
    boolean forceHandlers,
    Predicate<String> accepts) {}
