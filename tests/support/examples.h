#pragma once

// Loads tests/deployments/deploy/examples: a pair as HA Lab 1.1 exported it for each target. Tests read, check and
// upgrade it.

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>

#include <map>
#include <string>
#include <string_view>

namespace halab::test::examples {

using ExampleFiles = std::map<std::string, std::string>;

/// Returns all example files, keyed by relative path, such as "conf/prometheus.yml" or "kubernetes/alertmanager.yaml".
inline const ExampleFiles& allFiles()
{
    static const ExampleFiles texts = [] {
        ExampleFiles out;
        const QDir folder(qEnvironmentVariable("HALAB_SOURCE_DIR", ".") + "/tests/deployments/deploy/examples");
        QDirIterator files(folder.path(), QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            if (!file.open(QIODevice::ReadOnly))
                qFatal("cannot read %s", qPrintable(file.fileName()));
            out[folder.relativeFilePath(file.fileName()).toStdString()] = file.readAll().toStdString();
        }
        if (out.empty())
            qFatal("no examples in %s: set HALAB_SOURCE_DIR", qPrintable(folder.path()));
        return out;
    }();
    return texts;
}

/// Returns the expected files of an export target such as "compose" or "kubernetes", including files shared with other
/// targets.
inline ExampleFiles filesForTarget(const std::string& target)
{
    ExampleFiles out;
    const auto addSharedConfigs = [&](const std::string& folder) {
        for (const auto* name : {"prometheus.yml", "rules.yml", "ha.yml", "alertmanager.yml"})
            out[folder + name] = allFiles().at(std::string("conf/") + name);
    };
    for (const auto& [name, text] : allFiles())
        if (name.starts_with(target + "/"))
            out[name.substr(target.size() + 1)] = text;
    if (target == "docker" || target.starts_with("compose") || target == "kubernetes")
        addSharedConfigs("conf/");
    if (target == "docker" || target == "compose")
        out["webhook/cgi-bin/index.cgi"] = allFiles().at("webhook/cgi-bin/index.cgi");
    if (target == "debian") {
        for (const auto& [name, text] : ExampleFiles(out))
            if (name.starts_with("machine-1/etc/systemd/"))
                out["machine-2" + name.substr(std::string_view("machine-1").size())] = text;
        addSharedConfigs("machine-1/etc/prometheus/");
        addSharedConfigs("machine-2/etc/prometheus/");
    }
    if (target == "kubernetes") {
        // In Kubernetes, the lab's node names become the DNS names of pods.
        auto text = QString::fromStdString(out["conf/prometheus.yml"]);
        text.replace(QRegularExpression("(prometheus|alertmanager)-(\\d):"), "\\1-\\2.\\1:");
        out["conf/prometheus.yml"] = text.toStdString();
    }
    return out;
}

} // namespace halab::test::examples
