package dev.plumb.catalog;

import dev.plumb.host.files.LabelledModule;
import dev.plumb.module.PlumbModule;
import dev.plumb.module.archive.ArchiveModule;
import dev.plumb.module.archive.UnarchiveModule;
import dev.plumb.module.calico.CalicoIpPoolModule;
import dev.plumb.module.calico.CalicoNodeModule;
import dev.plumb.module.command.AsyncStatusModule;
import dev.plumb.module.command.CommandModule;
import dev.plumb.module.command.MakeModule;
import dev.plumb.module.command.ScriptModule;
import dev.plumb.module.command.ShellModule;
import dev.plumb.module.control.AddHostModule;
import dev.plumb.module.control.AssertModule;
import dev.plumb.module.control.DebugModule;
import dev.plumb.module.control.FailModule;
import dev.plumb.module.control.GroupByModule;
import dev.plumb.module.control.IncludeRoleModule;
import dev.plumb.module.control.IncludeTasksModule;
import dev.plumb.module.control.IncludeVarsModule;
import dev.plumb.module.control.MetaModule;
import dev.plumb.module.control.SetFactModule;
import dev.plumb.module.control.SetStatsModule;
import dev.plumb.module.control.ValidateArgumentSpecModule;
import dev.plumb.module.crypto.HtpasswdModule;
import dev.plumb.module.crypto.OpensshKeypairModule;
import dev.plumb.module.crypto.OpensslCsrModule;
import dev.plumb.module.crypto.OpensslPrivatekeyModule;
import dev.plumb.module.crypto.X509CertificateModule;
import dev.plumb.module.database.MysqlDbModule;
import dev.plumb.module.database.MysqlUserModule;
import dev.plumb.module.database.PostgresqlDbModule;
import dev.plumb.module.database.PostgresqlExtModule;
import dev.plumb.module.database.PostgresqlPrivsModule;
import dev.plumb.module.database.PostgresqlUserModule;
import dev.plumb.module.disk.FilesystemModule;
import dev.plumb.module.disk.LvgModule;
import dev.plumb.module.disk.LvolModule;
import dev.plumb.module.disk.MountModule;
import dev.plumb.module.disk.PartedModule;
import dev.plumb.module.docker.compose.DockerComposeModule;
import dev.plumb.module.docker.container.DockerContainerModule;
import dev.plumb.module.docker.daemon.DockerDaemonModule;
import dev.plumb.module.docker.image.DockerImageBuildModule;
import dev.plumb.module.docker.image.DockerImageModule;
import dev.plumb.module.docker.image.DockerImagePullModule;
import dev.plumb.module.docker.network.DockerNetworkModule;
import dev.plumb.module.docker.registry.DockerLoginModule;
import dev.plumb.module.docker.service.DockerSwarmServiceModule;
import dev.plumb.module.docker.swarm.DockerSwarmModule;
import dev.plumb.module.docker.volume.DockerVolumeModule;
import dev.plumb.module.etcd.EtcdMemberModule;
import dev.plumb.module.etcd.tls.EtcdCertificatesModule;
import dev.plumb.module.facts.GetentModule;
import dev.plumb.module.facts.PackageFactsModule;
import dev.plumb.module.facts.PingModule;
import dev.plumb.module.facts.ServiceFactsModule;
import dev.plumb.module.facts.SetupModule;
import dev.plumb.module.file.AclModule;
import dev.plumb.module.file.CopyModule;
import dev.plumb.module.file.FileModule;
import dev.plumb.module.file.StatModule;
import dev.plumb.module.file.SynchronizeModule;
import dev.plumb.module.file.TemplateModule;
import dev.plumb.module.file.download.GetUrlModule;
import dev.plumb.module.file.line.AssembleModule;
import dev.plumb.module.file.line.BlockInFileModule;
import dev.plumb.module.file.line.IniFileModule;
import dev.plumb.module.file.line.KnownHostsModule;
import dev.plumb.module.file.line.LineInFileModule;
import dev.plumb.module.file.line.ReplaceModule;
import dev.plumb.module.file.read.FetchModule;
import dev.plumb.module.file.read.FindModule;
import dev.plumb.module.file.read.SlurpModule;
import dev.plumb.module.file.read.TempFileModule;
import dev.plumb.module.firewall.FirewalldModule;
import dev.plumb.module.firewall.UfwModule;
import dev.plumb.module.git.GitConfigModule;
import dev.plumb.module.git.GitModule;
import dev.plumb.module.iptables.IptablesChainModule;
import dev.plumb.module.iptables.IptablesModule;
import dev.plumb.module.link.NetworkLinkModule;
import dev.plumb.module.link.NetworkNamespaceModule;
import dev.plumb.module.mesos.MesosAgentModule;
import dev.plumb.module.mesos.MesosMasterModule;
import dev.plumb.module.net.PauseModule;
import dev.plumb.module.net.RebootModule;
import dev.plumb.module.net.UriModule;
import dev.plumb.module.net.WaitForConnectionModule;
import dev.plumb.module.net.WaitForModule;
import dev.plumb.module.pkg.AptKeyModule;
import dev.plumb.module.pkg.AptModule;
import dev.plumb.module.pkg.AptRepositoryModule;
import dev.plumb.module.pkg.Deb822RepositoryModule;
import dev.plumb.module.pkg.DebconfModule;
import dev.plumb.module.pkg.DpkgDivertModule;
import dev.plumb.module.pkg.DpkgSelectionsModule;
import dev.plumb.module.pkg.NpmModule;
import dev.plumb.module.pkg.PackageModule;
import dev.plumb.module.pkg.RpmKeyModule;
import dev.plumb.module.pkg.YumRepositoryModule;
import dev.plumb.module.pkg.pip.PipModule;
import dev.plumb.module.preflight.PreflightModule;
import dev.plumb.module.proxy.HttpProxyModule;
import dev.plumb.module.secret.ClusterSecretModule;
import dev.plumb.module.selinux.SebooleanModule;
import dev.plumb.module.selinux.SefcontextModule;
import dev.plumb.module.selinux.SelinuxModule;
import dev.plumb.module.selinux.SeportModule;
import dev.plumb.module.service.ServiceModule;
import dev.plumb.module.service.SupervisorctlModule;
import dev.plumb.module.system.AlternativesModule;
import dev.plumb.module.system.Apache2ModuleModule;
import dev.plumb.module.system.AuthorizedKeyModule;
import dev.plumb.module.system.CapabilitiesModule;
import dev.plumb.module.system.CronModule;
import dev.plumb.module.system.GroupModule;
import dev.plumb.module.system.HostnameModule;
import dev.plumb.module.system.LocaleGenModule;
import dev.plumb.module.system.ModprobeModule;
import dev.plumb.module.system.PamLimitsModule;
import dev.plumb.module.system.PamdModule;
import dev.plumb.module.system.SudoersModule;
import dev.plumb.module.system.SysctlModule;
import dev.plumb.module.system.TimezoneModule;
import dev.plumb.module.system.UserModule;
import dev.plumb.module.weave.WeaveModule;
import dev.plumb.module.xml.XmlModule;
import dev.plumb.module.zookeeper.ZookeeperModule;
import java.util.List;

/** Every module there is. A list by hand: shorter than any mechanism that would find them. */
public final class Modules {

  private Modules() {}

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
        new Deb822RepositoryModule(),
        new DebconfModule(),
        new DebugModule(),
        new DockerComposeModule(),
        new DockerContainerModule(),
        new DockerDaemonModule(),
        new DockerImageModule(),
        new DockerImageBuildModule(),
        new DockerImagePullModule(),
        new DockerLoginModule(),
        new DockerNetworkModule(),
        new DockerSwarmModule(),
        new DockerSwarmServiceModule(),
        new DockerVolumeModule(),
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
        new MysqlDbModule(),
        new MysqlUserModule(),
        new NetworkLinkModule(),
        new NetworkNamespaceModule(),
        new NpmModule(),
        new OpensshKeypairModule(),
        new LabelledModule<>(new OpensslCsrModule()),
        new LabelledModule<>(new OpensslPrivatekeyModule()),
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
        new PostgresqlUserModule(),
        new PreflightModule(),
        new RebootModule(),
        new LabelledModule<>(new ReplaceModule()),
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
        new UriModule(),
        new UserModule(),
        new ValidateArgumentSpecModule(),
        new WaitForModule(),
        new WaitForConnectionModule(),
        new WeaveModule(),
        new LabelledModule<>(new X509CertificateModule()),
        new LabelledModule<>(new XmlModule()),
        new LabelledModule<>(new YumRepositoryModule()),
        new ZookeeperModule());
  }
}
