#include "gui/learn/guide/step_help.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/markup.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/help_buttons.h"

#include <QApplication>
#include <QFrame>
#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

StepHelp::StepHelp(QWidget* parent)
    : QWidget(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 2, 0, 0);
    column->setSpacing(7);
    m_hintBox = new QFrame(this);
    m_hintBox->setProperty("card", "warning");
    auto* hintLayout = new QVBoxLayout(m_hintBox);
    hintLayout->setContentsMargins(12, 9, 12, 9);
    m_hints = new WrapLabel(m_hintBox);
    m_hints->setTextInteractionFlags(Qt::TextSelectableByMouse); // a hint may have lines to copy
    hintLayout->addWidget(m_hints);
    m_state = new WrapLabel(this);
    m_state->setTextFormat(Qt::PlainText);
    m_line = makeHairline(this);
    m_buttons = new HelpButtons(this);
    makeQuestion();
    for (QWidget* widget : std::initializer_list<QWidget*>{m_hintBox, m_state, m_line, m_buttons, m_question})
        column->addWidget(widget);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_hintBox, m_state, m_question})
        widget->hide();
    connect(m_buttons, &HelpButtons::solveAsked, this, &StepHelp::ask);
    connect(m_buttons, &HelpButtons::hintWanted, this, &StepHelp::hintWanted);
    connect(m_buttons, &HelpButtons::againWanted, this, &StepHelp::againWanted);
}

void StepHelp::makeQuestion()
{
    m_question = new QFrame(this);
    m_question->setObjectName(QStringLiteral("solveQuestion"));
    m_question->setProperty("card", "soft");
    auto* column = new QVBoxLayout(m_question);
    column->setContentsMargins(12, 9, 12, 10);
    column->setSpacing(7);
    m_questionText = new WrapLabel(m_question);
    auto* solve = new QPushButton(tr("Solve"), m_question);
    solve->setObjectName(QStringLiteral("solveNow"));
    m_notYet = new QPushButton(tr("Not yet"), m_question);
    m_notYet->setObjectName(QStringLiteral("solveNotYet"));
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(solve);
    buttons->addWidget(m_notYet);
    buttons->addStretch(1);
    column->addWidget(m_questionText);
    column->addLayout(buttons);
    connect(solve, &QPushButton::clicked, this, [this] {
        endQuestion();
        Q_EMIT solveWanted();
    });
    connect(m_notYet, &QPushButton::clicked, this, &StepHelp::endQuestion);
}

void StepHelp::setButtonsAside(bool aside)
{
    m_isAside = aside;
    showButtons();
}

void StepHelp::showButtons()
{
    const bool isHere = !m_isAside && m_question->isHidden();
    m_buttons->setVisible(isHere);
    m_line->setVisible(isHere);
}

void StepHelp::ask()
{
    if (!isVisible() || !m_question->isHidden())
        return;
    const auto what = m_step.points > 0
        ? tr("The lab does this step while you watch. This costs %1 points.").arg(m_step.points)
        : tr("The lab does this step while you watch.");
    m_questionText->setText(what + ' ' + tr("You may lose your changes to files and flags."));
    m_question->show();
    m_notYet->setFocus(Qt::OtherFocusReason);
    showButtons();
    Q_EMIT appeared(m_question);
}

void StepHelp::endQuestion()
{
    const bool hadFocus = m_question->isAncestorOf(QApplication::focusWidget());
    m_buttons->setVisible(!m_isAside);
    if (hadFocus && !m_isAside)
        m_buttons->focusSolve();
    else if (hadFocus)
        Q_EMIT declined();
    m_question->hide();
    showButtons();
}

QWidget* StepHelp::firstControl() const
{
    return m_notYet->isVisible() ? m_notYet : m_buttons->isVisible() ? m_buttons->firstControl() : nullptr;
}

void StepHelp::show(const lab::StepView& step, bool solving, const QString& problem)
{
    m_step = step;
    showHints(step);
    m_buttons->show(step, solving);
    showSolving(solving, problem);
}

void StepHelp::showSolving(bool solving, const QString& problem)
{
    const auto text = solving ? tr("The lab is doing this step.")
        : problem.isEmpty()   ? QString()
                              : tr("The lab could not do this step: %1").arg(problem);
    m_state->setText(text);
    m_state->setVisible(!text.isEmpty());
    setLook(m_state, "role", solving ? QStringLiteral("muted") : QStringLiteral("error"));
}

void StepHelp::showHints(const lab::StepView& step)
{
    std::string text;
    int shown = 0;
    for (const auto& hint : step.hints) {
        if (!hint.shown)
            continue;
        text += (text.empty() ? "" : "\n\n") + hint.text;
        ++shown;
    }
    if (std::exchange(m_hintText, text) != text)
        showLabText(m_hints, text);
    m_hintBox->setVisible(!text.empty());
    if (const int before = std::exchange(m_hintsShown, shown); before >= 0 && shown > before)
        Q_EMIT appeared(m_hintBox);
}

} // namespace halab::app
