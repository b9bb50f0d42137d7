package dev.plumb.builtin.net;

import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ReadOnlyModule;
import dev.plumb.module.Resource;
import dev.plumb.module.internal.Rounds;
import dev.plumb.module.internal.WebAnswers;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;

/** Asks the host's own web servers. The run of a health playbook compares their answers. */
public final class WebHealthModule
    implements ReadOnlyModule<WebHealthModule.Spec, Rounds<WebAnswers>> {

  record Spec(@Arg(doc = "Ports that get no request.", example = "[8081]") List<Integer> except) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "web_health",
        Spec.class,
        "Finds the host's web servers, and asks their sites. No answer fails the task; in"
            + " a health playbook, a site that stops working is an outage.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.reads(Resource.all(Resource.RUNNING_SERVICE));
  }

  @Override
  public Probe<Rounds<WebAnswers>> probe(Spec spec) {
    return WebServers.probe(spec.except());
  }

  @Override
  public Map<String, Value> result(Spec spec, Rounds<WebAnswers> state, List<Exec> ran) {
    return Value.object(
            "sites", state.found().sites().stream().map(WebHealthModule::entry).toList())
        .map();
  }

  private static Value entry(WebAnswers.Site site) {
    return Value.object(
        "port",
        site.port(),
        "name",
        site.name(),
        "path",
        site.path(),
        "program",
        site.program(),
        "answer",
        site.answer());
  }
}
