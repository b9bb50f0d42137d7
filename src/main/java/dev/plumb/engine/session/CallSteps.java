package dev.plumb.engine.session;

import dev.plumb.remote.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * The steps of one call.
 *
 * @param markers write the markers of the handlers that the call notifies
 * @param own follow the markers, and are what the module planned
 */
public record CallSteps(List<Step> markers, List<Step> own) {

  public static CallSteps withoutMarkers(List<Step> own) {
    return new CallSteps(List.of(), own);
  }

  List<Step> all() {
    List<Step> all = new ArrayList<>(markers);
    all.addAll(own);
    return all;
  }
}
