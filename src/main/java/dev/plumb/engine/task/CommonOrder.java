package dev.plumb.engine.task;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Merges the lists of several hosts into one sequence, in which each host keeps its order. */
final class CommonOrder {

  private final List<Deque<Integer>> queues = new ArrayList<>();

  /** For each item, the number of its remaining uses. Items are numbered by their first use. */
  private final List<Integer> uses = new ArrayList<>();

  /** For each item, the hosts whose next item it is. */
  private final List<NavigableSet<Integer>> waiting = new ArrayList<>();

  private final NavigableSet<Integer> awaited = new TreeSet<>();

  /** The items that are next for all hosts that still need them. */
  private final NavigableSet<Integer> ready = new TreeSet<>();

  private CommonOrder() {}

  /** Returns the items with their hosts. One is repeated only if the orders contradict. */
  static <H, T> List<Map.Entry<T, List<H>>> merge(Map<H, List<T>> lists) {
    CommonOrder order = new CommonOrder();
    List<H> hosts = List.copyOf(lists.keySet());
    List<T> items = new ArrayList<>();
    Map<T, Integer> numbers = new HashMap<>();
    for (List<T> list : lists.values()) {
      Deque<Integer> queue = new ArrayDeque<>();
      for (T item : list) {
        int number = numbers.computeIfAbsent(item, _ -> items.size());
        if (number == items.size()) {
          items.add(item);
          order.uses.add(0);
          order.waiting.add(new TreeSet<>());
        }
        order.uses.set(number, order.uses.get(number) + 1);
        queue.add(number);
      }
      order.queues.add(queue);
    }
    for (int host = 0; host < hosts.size(); host++) {
      order.advance(host);
    }

    List<Map.Entry<T, List<H>>> merged = new ArrayList<>();
    while (!order.awaited.isEmpty()) {
      int next = (order.ready.isEmpty() ? order.awaited : order.ready).first();
      merged.add(Map.entry(items.get(next), order.take(next).stream().map(hosts::get).toList()));
    }
    return merged;
  }

  private List<Integer> take(int item) {
    List<Integer> hosts = List.copyOf(waiting.get(item));
    waiting.get(item).clear();
    awaited.remove(item);
    ready.remove(item);
    uses.set(item, uses.get(item) - hosts.size());
    hosts.forEach(this::advance);
    return hosts;
  }

  private void advance(int host) {
    Integer item = queues.get(host).poll();
    if (item != null) {
      waiting.get(item).add(host);
      awaited.add(item);
      if (waiting.get(item).size() == uses.get(item)) {
        ready.add(item);
      }
    }
  }
}
