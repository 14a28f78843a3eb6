#pragma once

// The inspector page for editing a node's configuration files and flags, and for applying them by a reload or restart.
// Each node's edits are retained while another node is shown.

#include "gui/inspector/configuration/draft_lint.h"
#include "gui/inspector/configuration/draft_linter.h"
#include "gui/inspector/configuration/findings.h"
#include "gui/inspector/configuration/line_folds.h"
#include "gui/inspector/configuration/node_config_draft.h"
#include "gui/session/inspector_page.h"

#include <QMap>
#include <QTimer>
#include <QWidget>

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

class QBoxLayout;
class QCborMap;
class QCheckBox;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace halab::app {

class FileEditor;
class FlagList;
class LabAccess;
class SeriesNames;
class TabStrip;
class WrapLabel;

class ConfigurationPage : public InspectorPage {
    Q_OBJECT

public:
    explicit ConfigurationPage(LabAccess& controller, QWidget* parent = nullptr);

    /// Shows the inspected node and requests its current files and flags.
    void show(const InspectionTarget& inspected) override;
    void addEvents(const lab::EventBatch& events) override;
    void clear() override;

    /// A line in one of a node's files, or the node's flags.
    struct Location {
        QString node;
        QString file; ///< The path of the file. Empty if the location is the node's flags.
        int line = 0; ///< The 1-based line number in `file`.
    };
    /// Navigates to `location` as soon as its node is shown.
    void navigateTo(const Location& location);

    /// Returns the commands for all edits not yet sent to their nodes. These edits would be lost if the lab closed.
    std::vector<lab::LabCommand> unsentCommands() const;
    /// Returns true if the displayed node has loaded all edits of its files and flags.
    bool isApplied() const;
    /// Sends all unsent edits to their nodes, which load them at their next reload or start.
    void sendAllEdits();
    /// Performs a command that the student triggered anywhere in the GUI. Before a start, restart or reload, sends the
    /// node its unsent edits. Rejects a start or restart if the edited flags are invalid.
    void performWithEdits(const lab::LabCommand& command);
    /// Returns a message about the first node that would not start with its edited flags, or an empty string.
    QString firstFlagsError() const;
    /// Serializes the student's edits by node, for restoreEdits(). To also save file changes that the student did not
    /// make, pass the settings of all nodes in `current`. The result then includes every file, but includes a node's
    /// flags only if they have unsent edits.
    QCborMap saveEdits(const QMap<QString, lab::NodeSettings>& current = {}) const;
    /// The names of the nodes that restoreEdits() has changed.
    struct RestoreResult {
        /// Names of the nodes whose edits were restored. The nodes in `loaded` have reloaded their edited files. The
        /// nodes in `pending` have edits that are still only in the editor.
        QStringList loaded, pending;
    };
    /// Restores the configuration edits that saveEdits() saved in an earlier run of the lab. If a node had already
    /// loaded an edited file, the node loads that file again. All other edits appear in the editor but are not applied.
    void restoreEdits(const QCborMap& savedEdits, const std::function<void(const RestoreResult&)>& done);

    /// Returns the other nodes that share the file `path` with `node`, or its flags if `path` is flagsTab.
    using ReplicaFinder = std::function<std::vector<std::string>(const std::string& node, const std::string& path)>;
    /// Sets which nodes "All replicas" means, and turns it on. With an empty `finder`, as in an exercise, it is off and
    /// means the nodes of the same kind.
    void setReplicaFinder(ReplicaFinder finder);

    FileEditor* editor() const { return m_editor; }
    FlagList* flags() const { return m_flags; }
    /// Returns the tab strip, which has one tab per file and then the Flags tab. A file tab's ID is the file's path,
    /// and the last tab's ID is `flagsTab`.
    TabStrip* fileTabs() const { return m_fileTabs; }
    static constexpr QLatin1String flagsTab{"--"}; ///< The ID of the Flags tab. No lab file has this path.
    QString statusText() const; ///< Returns the status message in the footer.

Q_SIGNALS:
    void saved(); ///< Emitted on Ctrl+S, after the edits were sent.
    /// Emitted when the lint findings for unsent edits change. `findings` is std::nullopt if there are no unsent edits,
    /// linting is off, or a file is too large to lint.
    void draftFindingsChanged(const std::optional<std::vector<lab::LintFinding>>& findings);

protected:
    bool event(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    /// The editing and loading state of one node.
    struct NodeEditState {
        NodeConfigDraft draft;
        QString currentFile; ///< The path of the file in the editor.
        int lastShownStep = -1; ///< The index of the step in which the node was last shown.
        Time loadedAt = zeroTime; ///< When the node loaded its active configuration.
        QString loadError; ///< The error of the last reload or start; empty on success.
        bool isLoading = false; ///< True while the page waits for the result of reloading or starting the node.
        bool needsReload = false; ///< A file has changed since the node last loaded its files.
        bool needsRestart = false; ///< The flags have changed since the node started.
        /// Caches each file's last validated text and the findings for that text. The key combines the file's path, the
        /// server's release and its enabled feature flags.
        QMap<QString, QPair<QString, QList<EditorFinding>>> validationCache;
    };
    /// The message shown in the footer.
    struct StatusMessage {
        QString text;
        bool isError = false;
    };

    void buildHeader(QVBoxLayout* column);
    void buildFooter(QVBoxLayout* column);
    void onSettingsReceived(const lab::NodeSettings& settings);
    QString fileToShow(const NodeEditState& nodeState) const;
    /// Passes the drafts to the linter, unless the user is typing, and publishes its findings.
    void scheduleLint();
    /// Returns the file's validation findings and, if it has no errors, its lint findings.
    QList<EditorFinding> allFindings(NodeEditState& nodeState, const NodeConfigDraft::File& file) const;
    void goToPendingLocation();
    /// Navigates to the line or flag that the current step is about. Does so only the first time a node is shown in
    /// that step, and not while the student is editing.
    void goToStepSetting();
    /// Shows the current tab: a file in the editor, or the flag list.
    void showFile();
    /// Shows how the draft differs from the lab's version: as text for the current tab, and as a dot on each changed
    /// tab.
    void showDifference(const NodeConfigDraft& draft);
    void updateFooter();
    void setButtonEnabled(QPushButton* button, bool on);
    ConfigFileInput validationInput(const NodeEditState& nodeState, const NodeConfigDraft::File& file) const;
    const QList<EditorFinding>& validateCached(NodeEditState& nodeState, const NodeConfigDraft::File& file) const;
    StatusMessage statusMessage(NodeEditState& nodeState) const;
    /// Returns the location of the first validation error, such as "line 3" or "line 3 of rules.yml", or an empty
    /// string.
    QString firstErrorLocation(NodeEditState& nodeState) const;
    bool isNodeUp() const;
    void reload();
    void restart();
    /// Sends the node its unsent edits, followed by `command`: a start, restart or reload.
    void sendAndPerform(const lab::LabCommand& command);
    /// Shows the current node's draft after something other than typing has changed it.
    void showDraft();
    std::vector<std::string> findReplicas(const QString& path) const;
    /// Repeats the visible node's latest change in its replicas' drafts, and returns the replicas that now have it.
    std::set<std::string> copyChangeToReplicas();
    /// If "All replicas" is on, sends them the visible node's latest change. Those that run reload it, or restart if
    /// `mayRestart` is true and their flags have changed.
    void sendToReplicas(bool mayRestart);
    /// Like sendAndPerform(), but without the replicas, and without updating the page.
    void sendToNode(const lab::LabCommand& command);
    void perform(const std::vector<lab::LabCommand>& commands);
    void restoreNodeEdits(const lab::NodeView& node, const lab::NodeSettings& settings, const QCborMap& savedEdits,
        RestoreResult& result);
    void discardDrafts();
    /// Returns why `node` would not start with its edited flags, or an empty string.
    QString nodeFlagsError(const std::string& node) const;
    void updateLayout();

    LabAccess& m_controller;
    QMap<QString, NodeEditState> m_nodeStates; ///< The editing state of each node's configuration, by node name.
    /// The tab that was shown last, for whichever node: a file name, or flagsTab for the Flags tab.
    QString m_lastFileName;
    QMap<QString, LineFolds> m_folds; ///< The folds of files not currently shown, by node name and path.
    lab::NodeView m_node;
    QMap<QString, lab::NodeKind> m_nodeKinds; ///< The kind of each node in the lab, keyed by node name.
    Time m_labStartedAt = zeroTime;
    quint64 m_generation = 0; ///< Incremented when commands are sent, so that stale settings responses can be dropped.
    /// Delays validation until typing pauses.
    QTimer m_validationTimer;
    std::optional<Location> m_pendingLocation; ///< The target of navigateTo(), until its node is shown.
    std::optional<int> m_stepWithoutSettings; ///< The current step, while the guide names no setting for it.
    std::optional<std::vector<lab::LintFinding>> m_publishedFindings; ///< As last emitted by draftFindingsChanged().
    DraftLinter m_linter{[this] {
        showFile();
        scheduleLint();
    }};

    ReplicaFinder m_replicaFinder;

    QBoxLayout* m_buttonLayout = nullptr;
    QBoxLayout* m_applyLayout = nullptr;
    QCheckBox* m_forAllReplicas = nullptr;
    TabStrip* m_fileTabs = nullptr;
    QLabel* m_diffLabel = nullptr;
    QPushButton* m_undoButton = nullptr;
    QPushButton* m_resetButton = nullptr;
    FileEditor* m_editor = nullptr;
    SeriesNames* m_series = nullptr; ///< Provides completions for rule expressions.
    WrapLabel* m_noFilesLabel = nullptr; ///< Replaces the editor for a node without files.
    FlagList* m_flags = nullptr;
    WrapLabel* m_statusLabel = nullptr;
    QPushButton* m_restartButton = nullptr;
    QPushButton* m_reloadButton = nullptr;
};

} // namespace halab::app
