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
    QString error = {}; ///< Why the input is not a valid flag. If set, `name` and `value` hold the raw input.
    bool operator==(const FlagText&) const = default;
};

QList<FlagText> flagsFromArguments(const std::vector<std::string>& arguments);
std::vector<std::string> flagsToArguments(const QList<FlagText>& flags);
QString joinFlagValues(const QList<FlagText>& flags, QStringView name); ///< Separates them with commas.

class NodeConfigDraft {
public:
    struct File {
        QString path;
        QString edited; ///< The text in the student's editor.
        QString mounted; ///< The text that the node reads at its next reload or start.
        QString original; ///< The text that the lab provides.
        /// False if the text has characters that must be escaped for display. The file is then read-only.
        bool isEditable = true;
    };

    /// Updates the draft from the node's current settings, preserving unsent edits.
    void syncWithNode(const lab::NodeSettings& settings);

    const QList<File>& files() const { return m_files; }
    const File* file(const QString& path) const;
    void setFileText(const QString& path, const QString& text);

    const QList<FlagText>& flags() const { return m_flags; }
    const QList<FlagText>& originalFlags() const { return m_originalFlags; }
    void setFlags(const QList<FlagText>& flags) { m_flags = flags; }

    bool hasUnsentFiles() const;
    bool hasUnsentFlags() const;
    /// Returns why a node of this kind would not start with the edited flags, or an empty string.
    QString flagsError(lab::NodeKind kind) const;
    /// Returns true if the files and flags are still those that the lab originally defined, both in this draft and on
    /// the node.
    bool matchesOriginal() const;

    /// Returns the commands that would transfer the unsent edits to `node`.
    std::vector<lab::LabCommand> unsentCommands(const std::string& node, bool withFlags) const;
    /// Returns unsentCommands() for the caller to perform, marks the edits as sent, and saves the previous state for
    /// undo().
    std::vector<lab::LabCommand> commit(const std::string& node, bool withFlags);
    bool hasCommits() const { return !m_undoStack.isEmpty(); }
    bool canUndo() const;
    /// Takes back the unsent edits, or else one more commit(). Changes only the draft, not the node.
    void undo();
    /// Repeats the latest change of a file of `source` here: its unsent edits, or else its last commit(). Returns
    /// false, and changes nothing, if this file differs in the changed lines.
    bool copyFileChange(const NodeConfigDraft& source, const QString& path);
    /// Repeats the latest change of the flags of `source` here. Returns false, and changes nothing, if a changed flag
    /// has a value of its own here.
    bool copyFlagChange(const NodeConfigDraft& source);
    /// Sets the draft to the lab's files and flags.
    void resetToOriginal();
    /// Discards the unsent edits and the undo history. Does not change the node.
    void discardEdits();

private:
    struct UndoState {
        QMap<QString, QString> files;
        QList<FlagText> flags;
    };
    static constexpr int undoStatesMax = 50;

    /// Returns the files and flags that the node had `commits` commits ago.
    UndoState sentState(qsizetype commits) const;
    UndoState stateBeforeLatestChange() const;
    bool matches(const UndoState& state) const;

    QList<File> m_files;
    /// Three versions of the node's flags: the user's draft, the flags last sent to the node, and the lab's original
    /// flags.
    QList<FlagText> m_flags, m_mountedFlags, m_originalFlags;
    QList<UndoState> m_undoStack;
    qsizetype m_undoneCommits = 0; ///< How far undo() has gone back since the last commit().
};

} // namespace halab::app
