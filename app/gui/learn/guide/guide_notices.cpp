#include "gui/learn/guide/guide_notices.h"

#include "base/i18n.h"
#include "cluster/nodes/faults.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/spinner.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QFrame>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

GuideNotices::GuideNotices(QWidget* parent)
    : QWidget(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(4);
    column->addWidget(makeWaitingCard());
    m_problemCard = new QFrame(this);
    m_problemCard->setObjectName(QStringLiteral("obstacles"));
    m_problemCard->setProperty("card", "alert");
    auto* problem = new QVBoxLayout(m_problemCard);
    problem->setContentsMargins(14, 10, 14, 10);
    problem->setSpacing(6);
    m_problemText = makePlainLabel({}, "", m_problemCard);
    problem->addWidget(m_problemText);
    m_repairButtons = new QVBoxLayout;
    m_repairButtons->setSpacing(6);
    problem->addLayout(m_repairButtons);
    column->addWidget(m_problemCard);
    clear();
}

QFrame* GuideNotices::makeWaitingCard()
{
    m_waitingCard = makeCardBox(this, "soft");
    auto* row = new QHBoxLayout(m_waitingCard);
    row->setContentsMargins(14, 12, 14, 12);
    row->setSpacing(12);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(2);
    m_waitingTitle = new QLabel(m_waitingCard);
    m_waitingTitle->setFont(Theme::font(1.0, QFont::DemiBold));
    m_waitingText = makePlainLabel({}, "muted", m_waitingCard);
    m_waitingText->setObjectName(QStringLiteral("waitingText"));
    texts->addWidget(m_waitingTitle);
    texts->addWidget(m_waitingText);
    row->addWidget(new Spinner(m_waitingCard), 0, Qt::AlignTop);
    row->addLayout(texts, 1);
    return m_waitingCard;
}

void GuideNotices::showStarting()
{
    m_waitingTitle->setText(tr("Getting ready"));
    m_waitingText->setText(tr("The cluster is starting."));
    m_waitingCard->show();
    m_problemCard->hide();
    setVisible(true);
}

void GuideNotices::clear()
{
    m_waitingCard->hide();
    m_problemCard->hide();
    hide();
}

void GuideNotices::showProblem(const QString& text)
{
    clear();
    showObstacles({}); // removes the repair buttons
    m_problemText->setText(text);
    m_problemCard->show();
    setVisible(true);
}

void GuideNotices::show(const lab::GuideView& guide)
{
    const auto waiting = sanitizeText(guide.waitingFor);
    const bool isResuming = guide.isCatchingUp();
    m_waitingTitle->setText(isResuming ? tr("Restoring your progress") : tr("Getting ready"));
    const bool isPreparing = guide.mode == lab::LabMode::Preparing && m_showsCurrentStep;
    const QString progress = isPreparing ? tr("The lab is preparing this step.")
        : guide.stepsToResume > 0 && guide.ready
        ? tr("The lab is replaying the steps that you have finished. Steps left: %1").arg(guide.stepsToResume)
        : waiting.isEmpty() ? tr("The cluster is starting.")
                            : tr("Waiting until: %1").arg(waiting);
    m_waitingText->setText(QString(sanitizeText(guide.resumeNote) + u' ' + progress).trimmed());
    m_waitingCard->setVisible((!guide.ready || isResuming || isPreparing) && !guide.finished);
    const auto previousText = m_problemText->text();
    showObstacles(guide);
    QWidget::setVisible(!m_waitingCard->isHidden() || !m_problemCard->isHidden());
    if (!previousText.contains(m_problemText->text()))
        Q_EMIT obstacleAppeared();
}

QString GuideNotices::repairButtonText(const lab::Obstacle& obstacle)
{
    const auto* fault = lab::faultNamed(obstacle.repairAction);
    if (fault == nullptr)
        return {};
    if (!fault->repairText.empty())
        return sanitizeText(formatText(I18n::tr(fault->repairText.data()), {obstacle.node}));
    return tr("%1: %2", "a machine, and what is done to it")
        .arg(sanitizeLine(fault->targetsMachineOrZone() ? obstacle.machineOrZone : obstacle.node),
            sanitizeText(I18n::tr(fault->label.data())));
}

void GuideNotices::showObstacles(const lab::GuideView& guide)
{
    QStringList texts, repairKeys;
    for (const auto& warning : guide.warnings)
        texts << sanitizeText(warning);
    for (const auto& obstacle : guide.obstacles) {
        texts << sanitizeText(obstacle.text);
        repairKeys << QString::fromStdString(
            obstacle.repairAction + ' ' + obstacle.node + ' ' + obstacle.otherNode + ' ' + obstacle.machineOrZone);
    }
    m_problemText->setText(texts.join(u'\n'));
    m_problemCard->setVisible(!texts.isEmpty());
    if (repairKeys.join(u'\n') == m_repairButtonsKey)
        return;
    m_repairButtonsKey = repairKeys.join(u'\n');
    for (auto* button : m_problemCard->findChildren<QPushButton*>())
        button->deleteLater();
    QStringList offeredRepairs; // several nodes may wait for one machine
    for (const auto& obstacle : guide.obstacles) {
        if (obstacle.repairAction.empty() || offeredRepairs.contains(repairButtonText(obstacle)))
            continue;
        if (!obstacle.machineOrZone.empty())
            offeredRepairs << repairButtonText(obstacle);
        const auto node = QString::fromStdString(obstacle.node);
        auto* button = new QPushButton(sanitizeLabel(repairButtonText(obstacle)), m_problemCard);
        button->setObjectName(obstacle.otherNode.empty() ? QStringLiteral("cure:") + node : QStringLiteral("cureLink"));
        button->setAccessibleDescription(sanitizeText(obstacle.text));
        connect(button, &QPushButton::clicked, this, [this, obstacle] {
            Q_EMIT repairRequested({.fault = obstacle.repairAction,
                .node = obstacle.node,
                .otherNode = obstacle.otherNode,
                .machineOrZone = obstacle.machineOrZone});
        });
        m_repairButtons->addWidget(button, 0, Qt::AlignLeft);
    }
}

FinalCountdownCard::FinalCountdownCard(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("lastWindow"));
    setProperty("card", "soft");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(14, 12, 14, 12);
    column->setSpacing(6);
    m_text = makePlainLabel({}, "", this);
    m_bar = new ScoreBar(this);
    column->addWidget(m_text);
    column->addWidget(m_bar);
    hide();
}

void FinalCountdownCard::show(const lab::GuideView& guide)
{
    const lab::CheckView* longest = nullptr;
    const bool areStepsDone = guide.ready && !guide.finished && guide.currentStep < 0;
    for (const auto& step : guide.steps)
        for (const auto& check : step.checks)
            if (areStepsDone && check.remaining > Duration::zero() &&
                (!longest || check.remaining > longest->remaining))
                longest = &check;
    setVisible(longest);
    if (!longest)
        return;
    const double left = seconds(longest->remaining), total = std::max(left, seconds(longest->windowTo));
    m_text->setText(tr("All steps are done. The last check ends in %2 s: “%1”")
                        .arg(sanitizeLine(longest->title))
                        .arg(left, 0, 'f', 0));
    m_bar->set(1 - left / total, QStringLiteral("pending"), 0, 1);
}

} // namespace halab::app
