#pragma once

// Sends the edits of a user's own cluster to the engine, keeps a copy of its design, and shows the changed lines.

#include "cluster/design/forms/design_form.h"
#include "lab/design_state.h"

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

    /// Enables the editor for a cluster, or disables it for an exercise.
    void reset(bool isEnabled);
    void request(const lab::DesignEdit& edit);
    /// Undoes an action if `direction` is -1, and redoes one if it is 1.
    void stepHistory(int direction);

    const lab::DesignState& state() const { return m_state; }
    /// Return the name of the step that Undo or Redo would take, or an empty string.
    QString undoText() const;
    QString redoText() const;
    TopologyEditor& editor() const { return *m_editor; }
    EditCommands& commands() const { return *m_commands; }
    ChangesView& changes() const { return *m_changes; }

Q_SIGNALS:
    void stateChanged();
    /// Emitted after stateChanged() when the engine has applied `edit`. `name` is what it returned.
    void edited(const halab::lab::DesignEdit& edit, const std::string& name);
    void statusMessage(const QString& message);
    void announced(const QString& text); ///< For screen readers.
    void lineRequested(const QString& node, const QString& file, int line);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    bool requireLive();
    void setState(lab::DesignState state);
    /// Fetches the design after a command, and shows the lines that it has changed.
    void refresh(bool isTyped);
    void preview(const lab::DesignEdit& edit);
    void send(const lab::DesignEdit& edit);

    LabController& m_controller;
    RunPanes& m_panes;
    TopologyEditor* m_editor;
    EditCommands* m_commands;
    ChangesView* m_changes;
    lab::DesignState m_state;
    bool m_isEnabled = false, m_hasState = false;
};

} // namespace halab::app
