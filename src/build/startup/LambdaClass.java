import static java.lang.classfile.ClassFile.ACC_FINAL;
import static java.lang.classfile.ClassFile.ACC_PRIVATE;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SUPER;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.NestHostAttribute;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The generated class for the lambdas of a top-level class. An instance has the number of its
 * lambda and the captured values; each method of an interface switches on the number.
 */
final class LambdaClass {

  static final String SUFFIX = "$$Lambdas";

  private static final String NUMBER = "number";
  private static final String FACTORY = "create";

  private final ClassDesc host;
  private final ClassDesc name;
  private final List<Lambda> lambdas = new ArrayList<>();

  LambdaClass(ClassDesc host) {
    this.host = host;
    this.name = ClassDesc.of(host.packageName(), host.displayName() + SUFFIX);
  }

  ClassDesc name() {
    return name;
  }

  /** Adds the lambdas of a class, and returns whether it has any. */
  boolean addFrom(ClassModel model) {
    List<Lambda> found =
        model.methods().stream()
            .flatMap(method -> method.code().stream())
            .flatMap(code -> code.elementStream())
            .filter(InvokeDynamicInstruction.class::isInstance)
            .flatMap(call -> Lambda.of((InvokeDynamicInstruction) call).stream())
            .distinct()
            .toList();
    lambdas.addAll(found.stream().filter(lambda -> !lambdas.contains(lambda)).toList());
    return !found.isEmpty();
  }

  /**
   * Returns the new name of a method. ArchUnit would ignore the code of a method "lambda$..." that
   * no invokedynamic refers to.
   */
  String methodName(ClassDesc owner, String method) {
    return method.startsWith("lambda$")
            && lambdas.stream()
                .map(Lambda::target)
                .anyMatch(
                    target -> target.owner().equals(owner) && target.methodName().equals(method))
        ? "body" + method.substring("lambda".length())
        : method;
  }

  /** Writes the code that creates a lambda of the captured values on the stack. */
  void create(Lambda lambda, CodeBuilder code) {
    code.loadConstant(lambdas.indexOf(lambda)).invokestatic(name, FACTORY, factory(lambda));
  }

  byte[] build(ClassFile format, int version) {
    return format.build(
        name,
        type -> {
          type.withVersion(version, 0)
              .withFlags(ACC_FINAL | ACC_SUPER | ACC_SYNTHETIC)
              .with(NestHostAttribute.of(host))
              .withInterfaceSymbols(
                  lambdas.stream().map(each -> each.factory().returnType()).distinct().toList());
          addFields(type);
          lambdas.stream()
              .map(LambdaClass::constructor)
              .distinct()
              .forEach(each -> addConstructor(each, type));
          lambdas.stream()
              .map(LambdaClass::factory)
              .distinct()
              .forEach(each -> addFactory(each, type));
          lambdas.stream()
              .collect(
                  Collectors.groupingBy(
                      each -> List.of(each.method(), each.erased()),
                      LinkedHashMap::new,
                      Collectors.toList()))
              .values()
              .forEach(alike -> addMethod(alike, type));
        });
  }

  /** The number is the last parameter, because the captured values are on the stack already. */
  private static MethodTypeDesc constructor(Lambda lambda) {
    return MethodTypeDesc.of(CD_void, lambda.captured().stream().map(Lambda::erase).toList())
        .insertParameterTypes(lambda.captured().size(), CD_int);
  }

  private static MethodTypeDesc factory(Lambda lambda) {
    return constructor(lambda).changeReturnType(lambda.factory().returnType());
  }

  private static String field(int index, ClassDesc type) {
    return "captured" + Lambda.erase(type).displayName() + index;
  }

  private void addFields(ClassBuilder type) {
    Map<String, ClassDesc> fields = new LinkedHashMap<>(Map.of(NUMBER, CD_int));
    for (Lambda lambda : lambdas) {
      for (int i = 0; i < lambda.captured().size(); i++) {
        fields.put(field(i, lambda.captured().get(i)), Lambda.erase(lambda.captured().get(i)));
      }
    }
    fields.forEach((field, kind) -> type.withField(field, kind, ACC_PRIVATE | ACC_FINAL));
  }

  private void addConstructor(MethodTypeDesc constructor, ClassBuilder type) {
    int last = constructor.parameterCount() - 1;
    type.withMethodBody(
        INIT_NAME,
        constructor,
        ACC_PRIVATE,
        code -> {
          code.aload(0).invokespecial(CD_Object, INIT_NAME, MTD_void);
          for (int i = 0; i <= last; i++) {
            ClassDesc kind = constructor.parameterType(i);
            code.aload(0).loadLocal(TypeKind.from(kind), code.parameterSlot(i));
            code.putfield(name, i == last ? NUMBER : field(i, kind), kind);
          }
          code.return_();
        });
  }

  private void addFactory(MethodTypeDesc factory, ClassBuilder type) {
    type.withMethodBody(
        FACTORY,
        factory,
        ACC_STATIC,
        code -> {
          code.new_(name).dup();
          for (int i = 0; i < factory.parameterCount(); i++) {
            code.loadLocal(TypeKind.from(factory.parameterType(i)), code.parameterSlot(i));
          }
          code.invokespecial(name, INIT_NAME, factory.changeReturnType(CD_void)).areturn();
        });
  }

  private void addMethod(List<Lambda> alike, ClassBuilder type) {
    type.withMethodBody(
        alike.getFirst().method(),
        alike.getFirst().erased(),
        ACC_PUBLIC,
        code -> {
          List<SwitchCase> cases =
              alike.stream()
                  .map(each -> SwitchCase.of(lambdas.indexOf(each), code.newLabel()))
                  .toList();
          code.aload(0).getfield(name, NUMBER, CD_int);
          code.lookupswitch(cases.getFirst().target(), cases);
          for (SwitchCase each : cases) {
            Lambda lambda = lambdas.get(each.caseValue());
            code.labelBinding(each.target());
            lambda.call(
                code,
                methodName(lambda.target().owner(), lambda.target().methodName()),
                i -> {
                  ClassDesc kind = lambda.captured().get(i);
                  code.aload(0).getfield(name, field(i, kind), Lambda.erase(kind));
                });
          }
        });
  }
}
