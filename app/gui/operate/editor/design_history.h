#pragma once

#include <QUndoStack>

#include <functional>

namespace halab::app {

/// The undo history of the cluster editor.
///
/// Edits run on the engine thread, which may refuse one, for example while its zone is switched off. The stack
/// therefore moves only after the engine has confirmed an undo or a redo.
class DesignHistory {
public:
    /// Asks the engine for a change, and calls its argument if the change was made.
    using Operation = std::function<void(const std::function<void()>& done)>;

    DesignHistory();

    /// Records an action that has already been done. Without `redo`, it leaves the history when it is undone.
    void record(const QString& name, Operation undo, Operation redo);
    void requestStep(int direction); ///< Undoes for -1, and redoes for 1.
    /// Drops the undos and redos that are still waiting. Call it when the engine refuses a command.
    void cancelPending();
    void clear();
    const QUndoStack& stack() const { return m_stack; }

private:
    QUndoStack m_stack;
    int m_pendingSteps = 0; ///< Negative for undos, positive for redos.
    bool m_isWaiting = false;
};

} // namespace halab::app
