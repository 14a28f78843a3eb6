#pragma once

// Reads the shell commands that labs show under "In production", for oracle.production and
// oracle.production_kubernetes.

#include "host/world.h"
#include "lab/loading/loader.h"

#include <QMap>
#include <QString>

namespace halab::test {

/// The steps whose command cannot be run for real, each with the reason. Stubs check only the arguments.
inline const QMap<QString, QString> stubOnlyProductionSteps{
    {"lose-one-prometheus/stop", "docker stop needs a container engine and images"},
    {"lose-one-prometheus/back", "docker start needs a container engine and images"},
    {"merged-replicas/correct", "neither Debian nor conda-forge has Thanos"},
    {"tcp-is-not-enough/proof", "kubectl port-forward needs a kubelet; the curl part runs against a real Alertmanager"},
};

/// Returns the production command of each step that has one, keyed by "lab-id/step-id", with its values filled in.
inline QMap<QString, QString> loadProductionCommands()
{
    QMap<QString, QString> commands;
    const auto machine = makeMachineHost();
    const auto& disk = machine->host().disk();
    for (const auto& entry :
        halab::lab::listExercises(disk, qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() + "/labs")) {
        const auto exercise = halab::lab::loadExercise(disk, entry.folder);
        if (!exercise)
            qFatal("%s", exercise.error().toString().c_str());
        for (const auto& step : exercise->steps) {
            if (step.production.empty())
                continue;
            auto command = QString::fromStdString(step.production);
            for (const auto& [name, value] : exercise->values)
                command.replace(QString::fromStdString("{{" + name + "}}"), QString::fromStdString(value));
            for (const auto& variable : exercise->variables) {
                command.replace(QString::fromStdString("{{" + variable.name + "}}"),
                    QString::fromStdString(exercise->variable(variable.name, exercise->seed)));
            }
            commands.insert(QString::fromStdString(entry.id + "/" + step.id), command);
        }
    }
    return commands;
}

/// Returns true if oracle.production_kubernetes tests the command of this step, and false if oracle.production does.
inline bool runsOnControlPlane(const QString& step, const QString& command)
{
    return command.startsWith("kubectl ") && !stubOnlyProductionSteps.contains(step);
}

} // namespace halab::test
