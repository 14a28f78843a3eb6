#pragma once

// What is written for one node, beside what the node has and what the lab gave it. Pure: settings and words go in,
// commands come out.

#include "cluster/nodes/faults.h"
#include "lab/session.h"

#include <QList>
#include <QMap>
#include <QString>

#include <vector>

namespace halab::app {

/// One flag with one of its values: "cluster.peer", "alertmanager-2:9094".
struct FlagText {
    QString name, value;
    QString refusal = {}; ///< why this cannot be used as a flag; then name and value are as they were typed
    bool operator==(const FlagText&) const = default;
};

QList<FlagText> flagsOf(const std::vector<std::string>& arguments);
std::vector<std::string> argumentsOf(const QList<FlagText>& flags);

class Draft {
public:
    struct File {
        QString path;
        QString written; ///< by the student
        QString mounted; ///< what the node finds at its next reload or start
        QString given; ///< the lab's
        bool isWhole = true; ///< it can be shown as it is, and so be changed
    };

    /// What the node has now. What is written stays, unless nobody had written there.
    void take(const lab::NodeSettings& settings);

    const QList<File>& files() const { return m_files; }
    const File* file(const QString& path) const;
    void write(const QString& path, const QString& text);

    const QList<FlagText>& flags() const { return m_flags; }
    const QList<FlagText>& givenFlags() const { return m_givenFlags; }
    void writeFlags(const QList<FlagText>& flags) { m_flags = flags; }

    bool hasUnsentFiles() const;
    bool hasUnsentFlags() const;
    /// Why a node of this kind would not start with the flags that are written; empty if it would.
    QString flagsRefusal(lab::NodeKind kind) const;
    bool isAsGiven() const;

    /// What would bring all that is written to the node, which does not have it yet.
    std::vector<lab::LabCommand> unsent(const std::string& node, bool withFlags) const;
    /// The same, on its way to the node, before it reads it. The state before can be had back.
    std::vector<lab::LabCommand> send(const std::string& node, bool withFlags);
    bool canUndo() const { return !m_before.isEmpty(); }
    /// Writes what the node had before the last change that was sent.
    void undo();
    /// Writes the lab's files and flags.
    void restore();
    /// The node stays as it is: what is written and not sent goes, and so do the states before.
    void drop();

private:
    struct State {
        QMap<QString, QString> files;
        QList<FlagText> flags;
    };
    static constexpr int statesMax = 50;

    QList<File> m_files;
    QList<FlagText> m_flags, m_mountedFlags, m_givenFlags;
    QList<State> m_before;
    bool m_isUndoing = false; ///< what is sent next takes a change back, and is none
};

} // namespace halab::app
