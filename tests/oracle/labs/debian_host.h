#pragma once

// A temporary directory that imitates a machine with Debian's Prometheus and Alertmanager packages, for the verifiers
// in production_services.h. It has the real programs and their unit files, and systemctl.sh in place of systemctl.

#include "oracle/processes.h"

#include <QDir>
#include <QRegularExpression>

namespace halab::test {

class DebianHost {
public:
    static constexpr auto alertmanagerUnit = "prometheus-alertmanager", prometheusUnit = "prometheus";
    /// The student's own service, which Prometheus scrapes. It is played by the host's Alertmanager program.
    static constexpr auto appUnit = "app";

    const int alertmanagerPort = freePort(), gossipPort = freePort(), prometheusPort = freePort();

    /// Installs the packages, but starts no unit.
    DebianHost()
    {
        for (const auto* folder : {"usr/bin", "units", "run", "etc/default", "etc/prometheus", "var/lib/prometheus"})
            QDir().mkpath(path(folder));
        for (const QString name : {"prometheus", "promtool", "prometheus-alertmanager", "amtool"})
            QFile::link(findInstalledProgram(name), path("usr/bin/" + name));
        // Without the mock, the commands would reach this machine's own systemctl.
        if (!QFile::copy(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/oracle/labs/systemctl.sh",
                path("usr/bin/systemctl")) ||
            !QFileInfo(path("usr/bin/systemctl")).isExecutable())
            qFatal("cannot install systemctl.sh");
        QFile::link(findUnitFile(prometheusUnit), path("units/prometheus.service"));
        QFile::link(findUnitFile(alertmanagerUnit), path("units/prometheus-alertmanager.service"));
        QFile::link(findUnitFile(alertmanagerUnit), path("units/app.service"));

        writeFile(path("etc/prometheus/alertmanager.yml"),
            "route: {receiver: hook, group_by: [alertname], group_wait: 0s}\n"
            "receivers: [{name: hook, webhook_configs: [{url: 'http://127.0.0.1:1/'}]}]\n");
        writeFile(path("etc/prometheus/prometheus.yml"),
            "global: {scrape_interval: 1s, evaluation_interval: 200ms}\nrule_files: [rules.yml]\n"
            "scrape_configs: [{job_name: app, static_configs: [{targets: ['" +
                local(alertmanagerPort).toUtf8() + "']}]}]\n");
        writeRule("Installed");
        writeFlags(prometheusUnit,
            {"--config.file=" + path("etc/prometheus/prometheus.yml"), "--web.listen-address=" + local(prometheusPort),
                "--storage.tsdb.path=" + path("var/lib/prometheus/metrics2")});
        setAlertmanagerFlags({});
    }
    DebianHost(const DebianHost&) = delete;
    DebianHost& operator=(const DebianHost&) = delete;
    ~DebianHost() { runInShell("for unit in " + allUnits() + "; do systemctl kill -s KILL $unit; done"); }

    /// Returns the unit file of the package that contains `program`, or an empty string if there is none.
    static QString findUnitFile(const QString& program)
    {
        const auto bin = QFileInfo(findInstalledProgram(program)).absolutePath();
        for (const auto* folder : {"/../lib/systemd/system/", "/../../lib/systemd/system/"}) {
            if (auto file = bin + folder + program + ".service"; QFile::exists(file))
                return file;
        }
        return {};
    }

    QString path(const QString& name) const { return m_root.filePath(name); }

    /// Writes /etc/default/prometheus-alertmanager with this host's ports and paths, followed by `flags`. Peers do not
    /// probe each other, so an Alertmanager loses a member only if that member announces that it leaves.
    void setAlertmanagerFlags(const QStringList& flags) const
    {
        writeFlags(alertmanagerUnit,
            QStringList{"--config.file=" + path("etc/prometheus/alertmanager.yml"),
                "--storage.path=" + path("var/lib/prometheus/alertmanager"),
                "--web.listen-address=" + local(alertmanagerPort), "--cluster.listen-address=" + local(gossipPort),
                "--cluster.gossip-interval=20ms", "--cluster.probe-interval=1000h"} +
                flags);
    }

    /// Writes a rules.yml with one alert that stays pending for five minutes.
    void writeRule(const QByteArray& alert) const
    {
        writeFile(path("etc/prometheus/rules.yml"),
            "groups: [{name: apps, rules: [{alert: " + alert + ", expr: vector(1), for: 5m}]}]\n");
    }

    /// Runs `command` in /etc/prometheus, with absolute paths moved into this host. Afterwards, restarts the units that
    /// the command has killed and not stopped, as systemd would.
    Ran execute(QString command) const
    {
        static const QRegularExpression absolutePath(" /((etc|var/lib)/)");
        command.replace(absolutePath, " " + m_root.path() + "/\\1");
        auto result = runInShell(command);
        if (command.contains("kill"))
            runInShell("for unit in " + allUnits() + "; do systemctl apply-restart-policy $unit; done");
        return result;
    }

    /// Starts `unit` and returns true once it answers.
    bool start(const QString& unit) const { return execute("systemctl start " + unit).code == 0 && waitForReady(unit); }
    /// Returns false if `unit` has exited or does not become ready.
    bool waitForReady(const QString& unit) const
    {
        const int port = unit == prometheusUnit ? prometheusPort : alertmanagerPort;
        const auto hasExited = [&] { return !exitStatus(unit).isEmpty(); };
        return eventually([&] { return hasExited() || http(port, "GET", "/-/ready").status == 200; }) && !hasExited();
    }
    bool isActive(const QString& unit) const { return execute("systemctl is-active " + unit).code == 0; }
    QByteArray pid(const QString& unit) const { return read("run/" + unit + ".pid"); }
    /// Returns the exit status of the unit's last process as a shell reports it, or an empty string while it runs.
    QByteArray exitStatus(const QString& unit) const { return read("run/" + unit + ".status"); }
    QByteArray read(const QString& name) const
    {
        QFile file(path(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll().trimmed() : QByteArray();
    }

    QByteArray getFromAlertmanager(const QByteArray& target) const
    {
        return http(alertmanagerPort, "GET", target).body;
    }
    QByteArray getFromPrometheus(const QByteArray& target) const { return http(prometheusPort, "GET", target).body; }

private:
    QTemporaryDir m_root;

    static QString allUnits() { return QStringList{alertmanagerUnit, prometheusUnit, appUnit}.join(' '); }

    void writeFlags(const QString& unit, const QStringList& flags) const
    {
        writeFile(path("etc/default/" + unit), "ARGS=\"" + flags.join(' ').toUtf8() + "\"\n");
    }

    Ran runInShell(const QString& command) const
    {
        return run("env",
            {"--chdir=" + path("etc/prometheus"), "HOST_ROOT=" + m_root.path(),
                "PATH=" + path("usr/bin") + ":" + qEnvironmentVariable("PATH"), "bash", "-c", command});
    }
};

} // namespace halab::test
