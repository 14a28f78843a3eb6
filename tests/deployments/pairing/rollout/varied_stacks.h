#pragma once

// Installs a single Prometheus and Alertmanager on the first of two mock machines, in a layout that a seed chooses.

#include "pairing/rollout/machines.h"

#include <random>
#include <unistd.h>

namespace halab::test {

/// Starts the content of each file that must stay on the first machine, and must not change.
inline const std::string privateMark = "PRIVATE_TO_FIRST=";

struct VariedStack {
    std::string folder = "/home/mine"; ///< The user's files, and where `halab pair` runs.
    std::string configuration; ///< The folder from which the servers read prometheus.yml and alertmanager.yml.
    std::string configurationOnSecond;
    std::string configurationInFolder; ///< Its copy among the user's files.
    std::vector<std::string> secondDataFolders = {}; ///< On a second machine.
};

class StackInstaller {
public:
    StackInstaller(const MockMachines& machines, std::mt19937& random)
        : m_machines(machines)
        , m_random(random)
    {
    }

    VariedStack installCompose()
    {
        VariedStack out;
        const std::string conf = choose({"conf", "etc/monitoring", "."});
        out.configuration = out.configurationInFolder = out.folder + (conf == "." ? "" : "/" + conf);
        out.configurationOnSecond = "/home/pair" + (conf == "." ? "" : "/" + conf);
        writeConfiguration(out.configuration, "compose");
        const std::string mount = conf == "." ? "./" : choose({"./", "$PWD/"}) + conf;
        struct DataLayout {
            std::string source, first, second, flag = {};
        };
        const std::vector<DataLayout> layouts{{"samples", "", ""}, {"./data", "/home/mine/data", "/home/pair/data-3"},
            {"~/samples", "/home/samples", "/home/samples-2"}, {"${SAMPLES}", "/srv/samples", "/srv/samples-2"},
            {"samples", out.configuration + "/tsdb", out.configurationOnSecond + "/tsdb", "/etc/prometheus/tsdb"}};
        const DataLayout& data = layouts[m_random() % layouts.size()];
        if (!data.first.empty()) {
            writePrivate(data.first + "/wal/00000001");
            out.secondDataFolders.push_back(data.second);
        }
        const bool isOverridden = data.flag.empty() && m_random() % 3 == 0;
        if (isOverridden)
            write(out.folder + "/compose.override.yaml",
                "services:\n  prometheus:\n    environment: {LANG: C}\n    volumes:\n      - " + data.source +
                    ":/prometheus\n");
        write(out.folder + "/compose.yaml",
            "services:\n  prometheus:\n    image: prom/prometheus:v3.5.3\n    environment: ['TZ=${TZ}']\n" +
                (data.flag.empty()
                        ? ""
                        : "    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=" +
                            data.flag + "]\n") +
                "    volumes:\n      - " + mount + ":/etc/prometheus\n      - " +
                (isOverridden ? "samples" : data.source) +
                ":/prometheus\n  alertmanager:\n    image: prom/alertmanager:v0.33.1\n    volumes:\n      - " + mount +
                ":/etc/alertmanager:ro\n      - silences:/alertmanager\n"
                "  exporter:\n    image: example/exporter\n    env_file: " +
                conf +
                "/exporter.env\n"
                "    environment: ['DSN=${PRIVATE_TO_FIRST}']\n    volumes:\n      - ./data-2:/var/lib/db\n"
                "volumes:\n  samples:\n  silences:\n");
        write(out.folder + "/.env", "TZ=UTC\n" + privateMark + "x\nSAMPLES=" + m_machines.root() + "/srv/samples/\n",
            0600);
        writePrivate(out.configuration + "/exporter.env");
        writePrivate(out.folder + "/data-2/table");
        markRunning({"prometheus", "alertmanager", "exporter"});
        return out;
    }

    VariedStack installUnits()
    {
        VariedStack out;
        const std::string root = m_machines.root();
        const std::string home = choose({"/opt/prometheus", "/srv/watch/prometheus"});
        out.configuration = out.configurationOnSecond = home;
        out.configurationInFolder = out.folder + "/prometheus";
        for (const std::string& folder : {out.configuration, out.configurationInFolder})
            writeConfiguration(folder, "units");
        writePrivate(home + "/exporter.env");
        write(home + "/promtool", "#!/bin/sh\n", 0755);
        write("/.state/accounts", "monitor\nscrapers\n");
        for (const std::string program : {"prometheus", "alertmanager"}) {
            const std::string data = choose({home + "/data-of-" + program, "/var/lib/" + program});
            const std::string flag = program == "prometheus" ? " --storage.tsdb.path=" : " --storage.path=";
            const std::string unit = "[Service]\nUser=monitor\n" + choose({"", "Group=scrapers\n"}) +
                choose({"", "WorkingDirectory=" + root + data + "\n"}) +
                choose({"", "ExecReload=/bin/kill -HUP $MAINPID\n",
                    "ExecStartPre=" + root + home + "/promtool check config\n"}) +
                "ExecStart=" + choose({"", "/usr/bin/nice "}) + root + home + "/" + program + " --config.file=" + root +
                home + "/" + program + ".yml" + flag + root + data + "\n[Install]\nWantedBy=multi-user.target\n";
            write(out.folder + "/systemd/" + program + ".service", unit);
            write("/etc/systemd/system/" + program + ".service", unit);
            write(home + "/" + program, "#!/bin/sh\n# " + program + "\n", 0755);
            writePrivate(data + "/wal/00000001");
            out.secondDataFolders.push_back(data);
        }
        markRunning({"prometheus", "alertmanager"});
        return out;
    }

    VariedStack installPackages()
    {
        VariedStack out;
        out.configuration = out.configurationOnSecond = "/etc/prometheus";
        out.configurationInFolder = out.folder + "/etc/prometheus";
        for (const auto& [path, text] : readPairInput("debian"))
            if (path.starts_with("etc/default/"))
                for (const std::string& folder : {out.folder, std::string()})
                    write(folder + "/" + path, text);
        for (const std::string& folder : {out.configuration, out.configurationInFolder})
            writeConfiguration(folder, "debian");
        for (const std::string unit : {"prometheus", "prometheus-alertmanager"})
            for (const char* machine : {"first", "packages"})
                m_machines.write(machine, "/lib/systemd/system/" + unit + ".service", "[Service]\n");
        for (const char* path : {"/etc/prometheus/prometheus.yml", "/etc/default/prometheus"})
            m_machines.write("packages", path, "# an example\n");
        m_machines.write("packages", "/.state/accounts", "prometheus\n");
        for (const char* path : {"/etc/prometheus/snmp.yml", "/var/lib/prometheus/metrics2/wal/00000001",
                 "/var/lib/prometheus/alertmanager/silences"})
            writePrivate(path);
        markRunning({"prometheus", "prometheus-alertmanager"});
        return out;
    }

private:
    std::string choose(const std::vector<std::string>& choices) { return choices[m_random() % choices.size()]; }
    void write(const std::string& path, const std::string& text, mode_t mode = 0644) const
    {
        m_machines.write("first", path, text, mode);
    }
    void writePrivate(const std::string& path) const { write(path, privateMark + path + "\n", 0600); }
    void markRunning(const std::vector<std::string>& servers) const
    {
        for (const std::string& server : servers)
            write("/.state/running/" + server, "");
    }

    void writeConfiguration(const std::string& folder, const std::string& input) const
    {
        const auto files = readPairInput(input,
            {{"rule_files: [rules.yml]", "rule_files:\n  - 'rules/*.yml' # all of them"},
                {"url: http://pager.example.org:8080/", "url_file: secrets/pager"}});
        for (const auto& [path, text] : files)
            if (path.ends_with(".yml"))
                write(folder + (path.ends_with("rules.yml") ? "/rules/" : "/") + std::string(fileNameOf(path)), text);
        write(folder + "/rules/old.yml", "groups: []\n");
        write(folder + "/secrets/pager", "http://pager.example.org:8080/", 0640);
        constexpr uid_t otherUser = 1, nobody = 65534;
        QVERIFY(::geteuid() != 0 ||
            ::chown(m_machines.pathOn("first", folder + "/secrets/pager").c_str(), otherUser, nobody) == 0 ||
            errno == EINVAL);
    }

    const MockMachines& m_machines;
    std::mt19937& m_random;
};

} // namespace halab::test
