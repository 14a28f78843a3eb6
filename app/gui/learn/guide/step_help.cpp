#include "gui/learn/guide/step_help.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/term_label.h"
#include "gui/kit/widgets/widget_factories.h"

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
    m_hintBox = makeCardBox(this, "warning");
    auto* hintLayout = new QVBoxLayout(m_hintBox);
    hintLayout->setContentsMargins(12, 9, 12, 9);
    m_hints = new TermLabel(m_hintBox);
    hintLayout->addWidget(m_hints);
    m_solveStatus = makePlainLabel({}, "", this);
    makeConfirmation();
    for (QWidget* widget : std::initializer_list<QWidget*>{m_hintBox, m_solveStatus, m_confirmation}) {
        column->addWidget(widget);
        widget->hide();
    }
}

void StepHelp::makeConfirmation()
{
    m_confirmation = new QFrame(this);
    m_confirmation->setObjectName(QStringLiteral("solveQuestion"));
    m_confirmation->setProperty("card", "soft");
    auto* column = new QVBoxLayout(m_confirmation);
    column->setContentsMargins(12, 9, 12, 10);
    column->setSpacing(7);
    m_confirmationText = new WrapLabel(m_confirmation);
    auto* solve = makePushButton(m_confirmation, "solveNow", tr("Solve"));
    m_notYetButton = makePushButton(m_confirmation, "solveNotYet", tr("Not yet"));
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(solve);
    buttons->addWidget(m_notYetButton);
    buttons->addStretch(1);
    column->addWidget(m_confirmationText);
    column->addLayout(buttons);
    connect(solve, &QPushButton::clicked, this, [this] {
        closeConfirmation();
        Q_EMIT solveRequested();
    });
    connect(m_notYetButton, &QPushButton::clicked, this, &StepHelp::closeConfirmation);
}

void StepHelp::askToSolve()
{
    if (!isVisible() || !m_confirmation->isHidden())
        return;
    const auto explanation = m_step.points > 0
        ? tr("The lab does this step while you watch. This costs %1 points.").arg(m_step.points)
        : tr("The lab does this step while you watch.");
    m_confirmationText->setText(explanation + ' ' + tr("You may lose your changes to files and flags."));
    m_confirmation->show();
    m_notYetButton->setFocus(Qt::OtherFocusReason);
    Q_EMIT contentAppeared(m_confirmation);
}

void StepHelp::closeConfirmation()
{
    if (m_confirmation->isAncestorOf(QApplication::focusWidget()))
        Q_EMIT confirmationClosed();
    m_confirmation->hide();
}

QWidget* StepHelp::firstControl() const { return m_notYetButton->isVisible() ? m_notYetButton : nullptr; }

void StepHelp::show(const lab::StepView& step, bool solving, const QString& solveError)
{
    m_step = step;
    showHints(step);
    showSolveStatus(solving, solveError);
}

void StepHelp::showSolveStatus(bool solving, const QString& solveError)
{
    const auto text = solving  ? tr("The lab is doing this step.")
        : solveError.isEmpty() ? QString()
                               : tr("The lab could not do this step: %1").arg(solveError);
    m_solveStatus->setText(text);
    m_solveStatus->setVisible(!text.isEmpty());
    setLook(m_solveStatus, "role", solving ? QStringLiteral("muted") : QStringLiteral("error"));
}

void StepHelp::showHints(const lab::StepView& step)
{
    std::string text;
    int revealedCount = 0;
    for (const auto& hint : step.hints) {
        if (!hint.shown)
            continue;
        text += (text.empty() ? "" : "\n\n") + hint.text;
        ++revealedCount;
    }
    m_hints->showText(text, {});
    m_hintBox->setVisible(!text.empty());
    if (const int previousCount = std::exchange(m_revealedHintCount, revealedCount);
        previousCount >= 0 && revealedCount > previousCount)
        Q_EMIT contentAppeared(m_hintBox);
}

} // namespace halab::app
