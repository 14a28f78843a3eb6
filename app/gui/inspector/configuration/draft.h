#pragma once

// Tracks three versions of a node's files and flags: as edited, as currently on the node, and as in the lab. Has no
// side effects: it takes settings and edits, and returns commands.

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
    QString refusal = {}; ///< Why the input is not a valid flag. If set, `name` and `value` hold the raw input.
    bool operator==(const FlagText&) const = default;
};

QList<FlagText> flagsOf(const std::vector<std::string>& arguments);
std::vector<std::string> argumentsOf(const QList<FlagText>& flags);

class Draft {
public:
    struct File {
        QString path;
        QString written; ///< The text in the student's editor.
        QString mounted; ///< The text that the node reads at its next reload or start.
        QString given; ///< The text that the lab provides.
        bool isWhole = true; ///< False if sanitizing for display alters the text, which makes the file read-only.
    };

    /// Updates the draft from the node's current settings, preserving unsent edits.
    void take(const lab::NodeSettings& settings);

    const QList<File>& files() const { return m_files; }
    const File* file(const QString& path) const;
    void write(const QString& path, const QString& text);

    const QList<FlagText>& flags() const { return m_flags; }
    const QList<FlagText>& givenFlags() const { return m_givenFlags; }
    void writeFlags(const QList<FlagText>& flags) { m_flags = flags; }

    bool hasUnsentFiles() const;
    bool hasUnsentFlags() const;
    /// Returns why a node of this kind would not start with the edited flags, or an empty string.
    QString flagsRefusal(lab::NodeKind kind) const;
    /// Returns true if both the draft and the node have the lab's files and flags.
    bool isAsGiven() const;

    /// Returns the commands that would transfer the unsent edits to `node`.
    std::vector<lab::LabCommand> unsent(const std::string& node, bool withFlags) const;
    /// Returns unsentCommands() for the caller to perform, marks the edits as sent, and saves the previous state for
    /// undo().
    std::vector<lab::LabCommand> send(const std::string& node, bool withFlags);
    bool canUndo() const { return !m_before.isEmpty(); }
    /// Sets the draft to what the node had before the last committed change.
    void undo();
    /// Sets the draft to the lab's files and flags.
    void restore();
    /// Discards the unsent edits and the undo history. Does not change the node.
    void drop();

private:
    struct State {
        QMap<QString, QString> files;
        QList<FlagText> flags;
    };
    static constexpr int statesMax = 50;

    QList<File> m_files;
    /// The flags as edited, as last sent to the node, and as in the lab.
    QList<FlagText> m_flags, m_mountedFlags, m_givenFlags;
    QList<State> m_before;
    bool m_isUndoing = false; ///< The next commit() is an undo and adds no undo state.
};

} // namespace halab::app
