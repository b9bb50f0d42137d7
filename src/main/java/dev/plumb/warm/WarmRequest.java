package dev.plumb.warm;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a command gets from its caller.
 *
 * @param terminals four numbers: 1 if standard output is a terminal, the same for standard error,
 *     and the rows and columns of the terminal or 0
 * @param context what {@link ProcessContext} describes
 */
record WarmRequest(
    List<String> command, Map<String, String> variables, String terminals, String context) {

  private static final String END = "\0";

  /** Neither words nor variables contain a NUL. */
  void send(WarmChannel channel) throws IOException {
    StringBuilder all = new StringBuilder(terminals);
    all.append(END).append(context).append(END).append(command.size());
    command.forEach(word -> all.append(END).append(word));
    variables.forEach((name, value) -> all.append(END).append(name).append('=').append(value));
    channel.send(WarmChannel.COMMAND, all.toString());
  }

  /** Reads what follows {@link WarmChannel#COMMAND}. */
  static WarmRequest receive(WarmChannel channel) throws IOException {
    List<String> all = List.of(channel.text().split(END, -1));
    int variables = 3 + Integer.parseInt(all.get(2));
    Map<String, String> byName = new TreeMap<>();
    for (String variable : all.subList(variables, all.size())) {
      // The first character belongs to the name.
      int end = variable.indexOf('=', 1);
      byName.put(variable.substring(0, end), variable.substring(end + 1));
    }
    return new WarmRequest(
        new ArrayList<>(all.subList(3, variables)), byName, all.getFirst(), all.get(1));
  }

  int terminal(int index) {
    return Integer.parseInt(terminals.split(" ")[index]);
  }
}
