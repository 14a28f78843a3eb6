#pragma once

// Sends the edits of a user's own cluster to the engine, keeps a copy of its design, and shows the changed lines.

#include "cluster/design/forms/design_form.h"
#include "convert/alert_ways.h"
#include "gui/operate/editor/routing_table.h"
#include "lab/design_state.h"

#include <QObject>

#include <functional>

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
    /// Sends `edit`. Asks first if it removes more than it names, or takes alerts from a receiver. A form has said so
    /// already.
    void request(const lab::DesignEdit& edit);
    /// Sends `edit` without a question, and calls `done` if the engine has applied it.
    void send(const lab::DesignEdit& edit, const std::function<void()>& done = {});
    /// Undoes an action if `direction` is -1, and redoes one if it is 1.
    void stepHistory(int direction);

    const lab::DesignState& state() const { return m_state; }
    /// Return the name of the step that Undo or Redo would take, or an empty string.
    QString undoText() const;
    QString redoText() const;
    TopologyEditor& editor() const { return *m_editor; }
    EditCommands& commands() const { return *m_commands; }
    ChangesView& changes() const { return *m_changes; }
    RoutingTable& routingTable() const { return *m_routingTable; }
    /// Returns the routing of the current design, and evaluates it if that has not happened yet.
    RoutingPtr routing();
    /// Returns the ways of the latest design whose routing has been evaluated in the background, or nullptr.
    const std::shared_ptr<const convert::AlertWays>& ways() const { return m_ways; }

Q_SIGNALS:
    void stateChanged();
    void waysChanged();
    /// Emitted after stateChanged() when the engine has applied `edit`. `name` is what it returned.
    void edited(const halab::lab::DesignEdit& edit, const std::string& name);
    void statusMessage(const QString& message);
    void hintGiven(const QString& text);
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
    /// Evaluates the routing in the background, and shows it in the table.
    void updateRoutingTable();
    /// Returns the sentences about the alerts that a gesture takes from their receivers, or an empty string.
    QString describeLossesOf(const lab::DesignEdit& edit);

    LabController& m_controller;
    RunPanes& m_panes;
    TopologyEditor* m_editor;
    EditCommands* m_commands;
    ChangesView* m_changes;
    RoutingTable* m_routingTable;
    RoutingPtr m_routing; ///< nullptr until it has been evaluated for the current design.
    std::shared_ptr<const convert::AlertWays> m_ways;
    int m_routingGeneration = 0; ///< Incremented by each change of the files, so that an older result is dropped.

    lab::DesignState m_state;
    bool m_isEnabled = false, m_hasState = false;
};

} // namespace halab::app
