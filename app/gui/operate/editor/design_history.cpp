#include "gui/operate/editor/design_history.h"

namespace halab::app {

namespace {

struct DesignCommand : QUndoCommand {
    void undo() override { setObsolete(!apply); }

    DesignHistory::Operation revert, apply;
};

} // namespace

DesignHistory::DesignHistory() { m_stack.setUndoLimit(100); } // as many edits as the engine keeps

void DesignHistory::record(const QString& name, Operation undo, Operation redo)
{
    auto* command = new DesignCommand;
    command->setText(name);
    command->revert = std::move(undo);
    command->apply = std::move(redo);
    m_stack.push(command);
}

void DesignHistory::cancelPending()
{
    m_pendingSteps = 0;
    m_isWaiting = false;
}

void DesignHistory::clear()
{
    cancelPending();
    m_stack.clear();
}

void DesignHistory::requestStep(int direction)
{
    m_pendingSteps += direction;
    if (m_isWaiting || m_pendingSteps == 0)
        return;
    const bool isUndo = m_pendingSteps < 0;
    const auto* command = static_cast<const DesignCommand*>(m_stack.command(m_stack.index() - int(isUndo)));
    if (!command)
        return cancelPending();
    m_pendingSteps += isUndo ? 1 : -1;
    m_isWaiting = true;
    const auto operation = isUndo ? command->revert : command->apply; // a copy, because undo() may delete the command
    operation([this, isUndo] {
        isUndo ? m_stack.undo() : m_stack.redo();
        m_isWaiting = false;
        requestStep(0);
    });
}

} // namespace halab::app
