#pragma once

// Applies the edits of a user's own cluster to the running lab, shows the lines that they change, and keeps the undo
// history. The history also has the faults and typed edits, so that Undo skips none of them.

#include "exercise/design_edit.h"
#include "exercise/lab_command.h"
#include "gui/operate/editor/design_history.h"

#include <QObject>

namespace halab::app {

class ChangesView;
class EditCommands;
class LabController;
class RunPanes;
class TopologyEditor;

class ClusterEditing : public QObject {
    Q_OBJECT

public:
    ClusterEditing(LabController& controller, RunPanes& panes, QObject* parent);

    /// Enables the editor for a cluster, or disables it for an exercise. Clears the history.
    void reset(bool isEnabled);
    /// Applies `edit`. For a link to a receiver, asks first which alerts it gets.
    void request(const lab::DesignEdit& edit);
    /// Undoes an action if `direction` is -1, and redoes one if it is 1.
    void stepHistory(int direction);

    const DesignHistory& history() const { return m_history; }
    TopologyEditor& editor() const { return *m_editor; }
    EditCommands& commands() const { return *m_commands; }
    ChangesView& changes() const { return *m_changes; }

Q_SIGNALS:
    void statusMessage(const QString& message);
    void announced(const QString& text); ///< For screen readers.
    void lineRequested(const QString& node, const QString& file, int line);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    bool requireLive();
    void refreshNodes();
    void preview(const lab::DesignEdit& edit);
    /// Sends `edit` to the engine, and shows its changes under `heading`.
    void send(const lab::DesignEdit& edit, const QString& heading, const std::function<void()>& done);
    void apply(const lab::DesignEdit& edit);
    void recordCommand(const lab::LabCommand& command);
    void recordConfigurationChange(const lab::LabCommand& command);
    /// Returns the operation that performs `commands` in order.
    DesignHistory::Operation operationFor(std::vector<lab::LabCommand> commands, const QString& heading);

    LabController& m_controller;
    RunPanes& m_panes;
    TopologyEditor* m_editor;
    EditCommands* m_commands;
    ChangesView* m_changes;
    DesignHistory m_history;
    /// The node whose files or flags the last command changed. Its restart belongs to that edit.
    std::string m_reconfiguredNode;
    bool m_isEnabled = false, m_hasNodes = false;
};

} // namespace halab::app
