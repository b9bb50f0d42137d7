package dev.plumb.project.catalog;

import dev.plumb.builtin.archive.ArchiveModule;
import dev.plumb.builtin.archive.UnarchiveModule;
import dev.plumb.builtin.cluster.calico.CalicoIpPoolModule;
import dev.plumb.builtin.cluster.calico.CalicoNodeModule;
import dev.plumb.builtin.cluster.etcd.EtcdMemberModule;
import dev.plumb.builtin.cluster.etcd.tls.EtcdCertificatesModule;
import dev.plumb.builtin.cluster.mesos.MesosAgentModule;
import dev.plumb.builtin.cluster.mesos.MesosMasterModule;
import dev.plumb.builtin.cluster.preflight.PreflightModule;
import dev.plumb.builtin.cluster.proxy.HttpProxyModule;
import dev.plumb.builtin.cluster.secret.ClusterSecretModule;
import dev.plumb.builtin.cluster.weave.WeaveModule;
import dev.plumb.builtin.cluster.zookeeper.ZookeeperModule;
import dev.plumb.builtin.command.AsyncStatusModule;
import dev.plumb.builtin.command.CommandModule;
import dev.plumb.builtin.command.MakeModule;
import dev.plumb.builtin.command.ScriptModule;
import dev.plumb.builtin.command.ShellModule;
import dev.plumb.builtin.control.AddHostModule;
import dev.plumb.builtin.control.AssertModule;
import dev.plumb.builtin.control.DebugModule;
import dev.plumb.builtin.control.FailModule;
import dev.plumb.builtin.control.GroupByModule;
import dev.plumb.builtin.control.IncludeRoleModule;
import dev.plumb.builtin.control.IncludeTasksModule;
import dev.plumb.builtin.control.IncludeVarsModule;
import dev.plumb.builtin.control.MetaModule;
import dev.plumb.builtin.control.SetFactModule;
import dev.plumb.builtin.control.SetStatsModule;
import dev.plumb.builtin.control.ValidateArgumentSpecModule;
import dev.plumb.builtin.crypto.HtpasswdModule;
import dev.plumb.builtin.crypto.OpensshKeypairModule;
import dev.plumb.builtin.crypto.OpensslCsrModule;
import dev.plumb.builtin.crypto.OpensslPrivatekeyInfoModule;
import dev.plumb.builtin.crypto.OpensslPrivatekeyModule;
import dev.plumb.builtin.crypto.X509CertificateInfoModule;
import dev.plumb.builtin.crypto.X509CertificateModule;
import dev.plumb.builtin.database.MysqlDbModule;
import dev.plumb.builtin.database.MysqlReplicationModule;
import dev.plumb.builtin.database.MysqlUserModule;
import dev.plumb.builtin.database.PostgresqlDbModule;
import dev.plumb.builtin.database.PostgresqlExtModule;
import dev.plumb.builtin.database.PostgresqlPrivsModule;
import dev.plumb.builtin.database.PostgresqlSchemaModule;
import dev.plumb.builtin.database.PostgresqlUserModule;
import dev.plumb.builtin.disk.FilesystemModule;
import dev.plumb.builtin.disk.LvgModule;
import dev.plumb.builtin.disk.LvolModule;
import dev.plumb.builtin.disk.MountModule;
import dev.plumb.builtin.disk.PartedModule;
import dev.plumb.builtin.docker.ClientClusterModule;
import dev.plumb.builtin.docker.ClientModule;
import dev.plumb.builtin.docker.compose.DockerComposeModule;
import dev.plumb.builtin.docker.container.DockerContainerModule;
import dev.plumb.builtin.docker.daemon.DockerDaemonModule;
import dev.plumb.builtin.docker.image.DockerImageBuildModule;
import dev.plumb.builtin.docker.image.DockerImageModule;
import dev.plumb.builtin.docker.image.DockerImagePullModule;
import dev.plumb.builtin.docker.network.DockerNetworkModule;
import dev.plumb.builtin.docker.registry.DockerLoginModule;
import dev.plumb.builtin.docker.service.DockerSwarmServiceModule;
import dev.plumb.builtin.docker.swarm.DockerSwarmModule;
import dev.plumb.builtin.docker.volume.DockerVolumeModule;
import dev.plumb.builtin.facts.GetentModule;
import dev.plumb.builtin.facts.MountFactsModule;
import dev.plumb.builtin.facts.PackageFactsModule;
import dev.plumb.builtin.facts.PingModule;
import dev.plumb.builtin.facts.ServiceFactsModule;
import dev.plumb.builtin.facts.SetupModule;
import dev.plumb.builtin.file.AclModule;
import dev.plumb.builtin.file.CopyModule;
import dev.plumb.builtin.file.FileModule;
import dev.plumb.builtin.file.StatModule;
import dev.plumb.builtin.file.SynchronizeModule;
import dev.plumb.builtin.file.TemplateModule;
import dev.plumb.builtin.file.download.GetUrlModule;
import dev.plumb.builtin.file.line.AssembleModule;
import dev.plumb.builtin.file.line.BlockInFileModule;
import dev.plumb.builtin.file.line.IniFileModule;
import dev.plumb.builtin.file.line.KnownHostsModule;
import dev.plumb.builtin.file.line.LineInFileModule;
import dev.plumb.builtin.file.line.ReplaceModule;
import dev.plumb.builtin.file.read.FetchModule;
import dev.plumb.builtin.file.read.FindModule;
import dev.plumb.builtin.file.read.SlurpModule;
import dev.plumb.builtin.file.read.TempFileModule;
import dev.plumb.builtin.firewall.FirewalldModule;
import dev.plumb.builtin.firewall.UfwModule;
import dev.plumb.builtin.git.GitConfigModule;
import dev.plumb.builtin.git.GitModule;
import dev.plumb.builtin.iptables.IptablesChainModule;
import dev.plumb.builtin.iptables.IptablesModule;
import dev.plumb.builtin.link.NetworkLinkModule;
import dev.plumb.builtin.link.NetworkNamespaceModule;
import dev.plumb.builtin.net.PauseModule;
import dev.plumb.builtin.net.RebootModule;
import dev.plumb.builtin.net.UriModule;
import dev.plumb.builtin.net.WaitForConnectionModule;
import dev.plumb.builtin.net.WaitForModule;
import dev.plumb.builtin.net.WebHealthModule;
import dev.plumb.builtin.pkg.AptKeyModule;
import dev.plumb.builtin.pkg.AptModule;
import dev.plumb.builtin.pkg.AptRepositoryModule;
import dev.plumb.builtin.pkg.Deb822RepositoryModule;
import dev.plumb.builtin.pkg.DebconfModule;
import dev.plumb.builtin.pkg.DpkgDivertModule;
import dev.plumb.builtin.pkg.DpkgSelectionsModule;
import dev.plumb.builtin.pkg.NpmModule;
import dev.plumb.builtin.pkg.PackageModule;
import dev.plumb.builtin.pkg.RpmKeyModule;
import dev.plumb.builtin.pkg.SnapModule;
import dev.plumb.builtin.pkg.YumRepositoryModule;
import dev.plumb.builtin.pkg.pip.PipModule;
import dev.plumb.builtin.selinux.SebooleanModule;
import dev.plumb.builtin.selinux.SefcontextModule;
import dev.plumb.builtin.selinux.SelinuxModule;
import dev.plumb.builtin.selinux.SeportModule;
import dev.plumb.builtin.service.RollingServiceModule;
import dev.plumb.builtin.service.ServiceModule;
import dev.plumb.builtin.service.SupervisorctlModule;
import dev.plumb.builtin.system.AlternativesModule;
import dev.plumb.builtin.system.Apache2ModuleModule;
import dev.plumb.builtin.system.AuthorizedKeyModule;
import dev.plumb.builtin.system.CapabilitiesModule;
import dev.plumb.builtin.system.CronModule;
import dev.plumb.builtin.system.CronvarModule;
import dev.plumb.builtin.system.GroupModule;
import dev.plumb.builtin.system.HostnameModule;
import dev.plumb.builtin.system.LocaleGenModule;
import dev.plumb.builtin.system.ModprobeModule;
import dev.plumb.builtin.system.PamLimitsModule;
import dev.plumb.builtin.system.PamdModule;
import dev.plumb.builtin.system.SudoersModule;
import dev.plumb.builtin.system.SysctlModule;
import dev.plumb.builtin.system.TimezoneModule;
import dev.plumb.builtin.system.UserModule;
import dev.plumb.builtin.xml.XmlModule;
import dev.plumb.host.files.LabelledModule;
import dev.plumb.module.PlumbModule;
import dev.plumb.module.internal.BuiltIn;
import java.util.List;

/** Every module there is. A list by hand: shorter than any mechanism that would find them. */
public final class Modules {

  private Modules() {}

  /**
   * Returns whether a module is built in, and its probe is harmless even if no task asks for it.
   */
  public static boolean hasInertProbe(PlumbModule<?, ?> module) {
    // Only plumb's own probes are sent for a task that the playbook may no longer contain.
    return module.hasInertProbe() && isBuiltIn(module);
  }

  public static boolean isBuiltIn(PlumbModule<?, ?> module) {
    return BuiltIn.hasSpec(module.info().spec());
  }

  public static List<PlumbModule<?, ?>> all() {
    return List.of(
        new AclModule(),
        new AddHostModule(),
        new AlternativesModule(),
        new Apache2ModuleModule(),
        new AptModule(),
        new AptKeyModule(),
        new AptRepositoryModule(),
        new LabelledModule<>(new ArchiveModule()),
        new LabelledModule<>(new AssembleModule()),
        new AssertModule(),
        new AsyncStatusModule(),
        new AuthorizedKeyModule(),
        new LabelledModule<>(new BlockInFileModule()),
        new CalicoIpPoolModule(),
        new CalicoNodeModule(),
        new CapabilitiesModule(),
        new ClusterSecretModule(),
        new CommandModule(),
        new LabelledModule<>(new CopyModule()),
        new CronModule(),
        new CronvarModule(),
        new Deb822RepositoryModule(),
        new DebconfModule(),
        new DebugModule(),
        new ClientModule<>(new DockerComposeModule()),
        new ClientModule<>(new DockerContainerModule()),
        new DockerDaemonModule(),
        new ClientClusterModule<>(new DockerImageModule()),
        new ClientModule<>(new DockerImageBuildModule()),
        new ClientModule<>(new DockerImagePullModule()),
        new ClientModule<>(new DockerLoginModule()),
        new ClientClusterModule<>(new DockerNetworkModule()),
        new ClientClusterModule<>(new DockerSwarmModule()),
        new ClientClusterModule<>(new DockerSwarmServiceModule()),
        new ClientModule<>(new DockerVolumeModule()),
        new DpkgDivertModule(),
        new DpkgSelectionsModule(),
        new EtcdCertificatesModule(),
        new EtcdMemberModule(),
        new FailModule(),
        new FetchModule(),
        new LabelledModule<>(new FileModule()),
        new FilesystemModule(),
        new FindModule(),
        new FirewalldModule(),
        new LabelledModule<>(new GetUrlModule()),
        new GetentModule(),
        new GitModule(),
        new GitConfigModule(),
        new GroupModule(),
        new GroupByModule(),
        new HostnameModule(),
        new LabelledModule<>(new HtpasswdModule()),
        new HttpProxyModule(),
        new IncludeRoleModule(),
        new IncludeTasksModule(),
        new IncludeVarsModule(),
        new LabelledModule<>(new IniFileModule()),
        new IptablesModule(),
        new IptablesChainModule(),
        new KnownHostsModule(),
        new LabelledModule<>(new LineInFileModule()),
        new LocaleGenModule(),
        new LvgModule(),
        new LvolModule(),
        new MakeModule(),
        new MesosAgentModule(),
        new MesosMasterModule(),
        new MetaModule(),
        new ModprobeModule(),
        new MountModule(),
        new MountFactsModule(),
        new MysqlDbModule(),
        new MysqlReplicationModule(),
        new MysqlUserModule(),
        new NetworkLinkModule(),
        new NetworkNamespaceModule(),
        new NpmModule(),
        new OpensshKeypairModule(),
        new LabelledModule<>(new OpensslCsrModule()),
        new LabelledModule<>(new OpensslPrivatekeyModule()),
        new OpensslPrivatekeyInfoModule(),
        new PackageModule(),
        new PackageFactsModule(),
        new PamLimitsModule(),
        new PamdModule(),
        new PartedModule(),
        new PauseModule(),
        new PingModule(),
        new PipModule(),
        new PostgresqlDbModule(),
        new PostgresqlExtModule(),
        new PostgresqlPrivsModule(),
        new PostgresqlSchemaModule(),
        new PostgresqlUserModule(),
        new PreflightModule(),
        new RebootModule(),
        new LabelledModule<>(new ReplaceModule()),
        new RollingServiceModule(),
        new RpmKeyModule(),
        new ScriptModule(),
        new SebooleanModule(),
        new SefcontextModule(),
        new SelinuxModule(),
        new SeportModule(),
        new ServiceModule(),
        new ServiceFactsModule(),
        new SetFactModule(),
        new SetStatsModule(),
        new SetupModule(),
        new ShellModule(),
        new SlurpModule(),
        new SnapModule(),
        new StatModule(),
        new SudoersModule(),
        new SupervisorctlModule(),
        new SynchronizeModule(),
        new SysctlModule(),
        new TempFileModule(),
        new LabelledModule<>(new TemplateModule()),
        new TimezoneModule(),
        new UfwModule(),
        new UnarchiveModule(),
        new LabelledModule<>(new UriModule()),
        new UserModule(),
        new ValidateArgumentSpecModule(),
        new WaitForModule(),
        new WaitForConnectionModule(),
        new WeaveModule(),
        new WebHealthModule(),
        new LabelledModule<>(new X509CertificateModule()),
        new X509CertificateInfoModule(),
        new LabelledModule<>(new XmlModule()),
        new LabelledModule<>(new YumRepositoryModule()),
        new ZookeeperModule());
  }
}
