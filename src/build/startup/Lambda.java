import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * A lambda or a method reference: the arguments of java.lang.invoke.LambdaMetafactory.metafactory.
 *
 * @param factory from the captured values to the interface
 * @param method the name of the interface's method
 * @param erased the type of that method
 * @param declared its type with the type arguments of the source
 */
record Lambda(
    MethodTypeDesc factory,
    String method,
    MethodTypeDesc erased,
    DirectMethodHandleDesc target,
    MethodTypeDesc declared) {

  /**
   * Returns the lambda that an instruction creates, unless it is left to the JVM. One class can
   * implement all of the JDK's functions: they have no constants to initialize, and no code
   * distinguishes objects by them.
   */
  static Optional<Lambda> of(InvokeDynamicInstruction call) {
    ClassDesc type = call.typeSymbol().returnType();
    if (!call.bootstrapMethod().methodName().equals("metafactory")
        || !type.packageName().equals("java.util.function")) {
      return Optional.empty();
    }
    return Optional.of(
            new Lambda(
                call.typeSymbol(),
                call.name().stringValue(),
                (MethodTypeDesc) call.bootstrapArgs().get(0),
                (DirectMethodHandleDesc) call.bootstrapArgs().get(1),
                (MethodTypeDesc) call.bootstrapArgs().get(2)))
        .filter(Lambda::needsOnlyCastsAndBoxing);
  }

  List<ClassDesc> captured() {
    return factory.parameterList();
  }

  /**
   * Writes the code of the interface's method.
   *
   * @param loadCaptured writes the code that loads a captured value, as an Object or a primitive
   */
  void call(CodeBuilder code, String targetName, IntConsumer loadCaptured) {
    ClassDesc owner = target.owner();
    if (target.kind() == DirectMethodHandleDesc.Kind.CONSTRUCTOR) {
      code.new_(owner).dup();
    }
    for (int i = 0; i < captured().size(); i++) {
      loadCaptured.accept(i);
      convert(erase(captured().get(i)), captured().get(i), code);
    }
    for (int i = 0; i < erased.parameterCount(); i++) {
      code.loadLocal(TypeKind.from(erased.parameterType(i)), code.parameterSlot(i));
      convert(erased.parameterType(i), declared.parameterType(i), code);
      convert(declared.parameterType(i), targetParameter(i), code);
    }
    MethodTypeDesc type = MethodTypeDesc.ofDescriptor(target.lookupDescriptor());
    switch (target.kind()) {
      case STATIC, INTERFACE_STATIC ->
          code.invokestatic(owner, targetName, type, target.isOwnerInterface());
      case VIRTUAL -> code.invokevirtual(owner, targetName, type);
      case INTERFACE_VIRTUAL -> code.invokeinterface(owner, targetName, type);
      case CONSTRUCTOR -> code.invokespecial(owner, targetName, type);
      default -> throw new IllegalStateException("javac makes no such lambda: " + target);
    }
    if (!erased.returnType().equals(CD_void)) {
      convert(target.invocationType().returnType(), erased.returnType(), code);
    }
    code.return_(TypeKind.from(erased.returnType()));
  }

  static ClassDesc erase(ClassDesc type) {
    return type.isPrimitive() ? type : CD_Object;
  }

  private ClassDesc targetParameter(int index) {
    return target.invocationType().parameterType(captured().size() + index);
  }

  private boolean needsOnlyCastsAndBoxing() {
    for (int i = 0; i < declared.parameterCount(); i++) {
      if (!isCastOrBoxing(declared.parameterType(i), targetParameter(i))) {
        return false;
      }
    }
    return erased.returnType().equals(CD_void)
        || isCastOrBoxing(target.invocationType().returnType(), erased.returnType());
  }

  private static boolean isCastOrBoxing(ClassDesc from, ClassDesc to) {
    return from.equals(to) || !to.isPrimitive();
  }

  private static void convert(ClassDesc from, ClassDesc to, CodeBuilder code) {
    if (from.isPrimitive() && !to.isPrimitive()) {
      Class<?> primitive = Class.forPrimitiveName(from.displayName());
      ClassDesc box = ClassDesc.of(MethodType.methodType(primitive).wrap().returnType().getName());
      code.invokestatic(box, "valueOf", MethodTypeDesc.of(box, from));
    } else if (!from.equals(to) && !to.equals(CD_Object)) {
      code.checkcast(to);
    }
  }
}
