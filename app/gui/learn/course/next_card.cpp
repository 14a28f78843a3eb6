#include "gui/learn/course/next_card.h"

#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/cluster_picture.h"
#include "gui/learn/course/measures.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

QString leadOf(WhatNext::Why why, const QString& level)
{
    switch (why) {
    case WhatNext::Why::Begin:
        return NextCard::tr("Start here");
    case WhatNext::Why::GoOn:
        return NextCard::tr("Not finished yet");
    case WhatNext::Why::Next:
        return NextCard::tr("Next in the course");
    case WhatNext::Why::Further:
        return level.isEmpty()
            ? NextCard::tr("You have finished the exercises that you chose. Next in the course")
            : NextCard::tr("All exercises for the level “%1” are done. Next in the course").arg(levelName(level));
    case WhatNext::Why::Better:
        return NextCard::tr("All exercises are done. You have the fewest points in this one");
    case WhatNext::Why::Nothing:
        break;
    }
    return {};
}

QString aboutOf(WhatNext::Why why, const LabInfo& lab, const LabProgress& progress)
{
    if (why != WhatNext::Why::GoOn)
        return lab.summary;
    const auto kept = progress.isKept
        ? NextCard::tr("The lab replays the steps that you have finished. Then you continue from there.")
        : NextCard::tr("The exercise starts again. You keep your best score.");
    return progress.step.isEmpty() ? kept : NextCard::tr("You stopped at “%1”.").arg(progress.step) + u' ' + kept;
}

} // namespace

NextCard::NextCard(QWidget* parent)
    : QFrame(parent)
    , m_picture(new ClusterPicture(this))
    , m_row(new QHBoxLayout)
    , m_lead(new WrapLabel(this))
    , m_title(new WrapLabel(this))
    , m_about(new WrapLabel(this))
    , m_level(new QLabel(this))
    , m_facts(new QLabel(this))
    , m_button(new QPushButton(this))
{
    setProperty("card", "current");
    auto* whole = new QHBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->setSpacing(0);
    whole->addWidget(m_picture);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(3);
    m_lead->setProperty("role", "muted");
    m_about->setProperty("role", "muted");
    m_facts->setProperty("role", "muted");
    auto* facts = new QHBoxLayout;
    facts->setSpacing(10);
    facts->addWidget(m_level);
    facts->addWidget(m_facts, 1);
    texts->addStretch(1);
    texts->addWidget(m_lead);
    texts->addWidget(m_title);
    texts->addWidget(m_about);
    texts->addSpacing(4);
    texts->addLayout(facts);
    texts->addStretch(1);
    m_row->setContentsMargins(22, 14, 22, 14);
    m_row->setSpacing(16);
    m_row->addLayout(texts, 1);
    m_row->addWidget(m_button, 0, Qt::AlignVCenter);
    whole->addLayout(m_row, 1);
    m_button->setObjectName(QStringLiteral("continue"));
    m_button->setProperty("kind", "primary");
    connect(m_button, &QPushButton::clicked, this, [this] {
        if (m_goesOn)
            Q_EMIT continueWanted();
        else
            Q_EMIT openWanted();
    });
    connect(&Theme::instance(), &Theme::changed, this, &NextCard::dress);
    dress();
}

void NextCard::dress()
{
    const auto& colors = Theme::instance().colors();
    m_title->setFont(Theme::font(1.3, QFont::DemiBold));
    m_level->setFont(Theme::font(11.0 / 13, QFont::DemiBold));
    m_level->setStyleSheet(QStringLiteral("color:%1; background:%2; border-radius:5px; padding:2px 8px;")
                               .arg(colors.accentText.name(), colors.accentSoft.name()));
    m_button->setStyleSheet(QStringLiteral("min-height:%1px; min-width:%2px;")
                                .arg(Theme::target(atTextSize(30)))
                                .arg(atTextSize(58))); // excluding padding and border
    arrange();
}

void NextCard::arrange()
{
    constexpr int pictureWidth = 252, withPicture = 640, withButtonBeside = 420;
    m_picture->setFixedWidth(atTextSize(pictureWidth));
    m_picture->setVisible(width() >= atTextSize(withPicture));
    m_row->setDirection(width() >= atTextSize(withButtonBeside) ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

/// Avoids setMinimumHeight(), which would override the larger height that the texts need on a phone. Requests no width,
/// or the card could never get narrow enough to hide its thumbnail.
QSize NextCard::minimumSizeHint() const
{
    constexpr int lowest = 136;
    return {1, std::max(QFrame::minimumSizeHint().height(), atTextSize(lowest))};
}

void NextCard::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    arrange();
}

void NextCard::present(WhatNext::Why why, const LabInfo& lab, const LabProgress& progress, const QString& level)
{
    m_picture->setLab(lab);
    m_lead->setText(leadOf(why, level));
    m_title->setText(QStringLiteral("%1  %2").arg(lab.mark(), lab.title));
    m_about->setText(aboutOf(why, lab, progress));
    m_about->setVisible(!m_about->text().isEmpty());
    m_level->setText(levelName(lab.level));
    const auto points = progress.score > 0 ? tr("%1 of %2 points").arg(progress.score).arg(LabInfo::pointsMax)
                                           : tr("%1 points").arg(LabInfo::pointsMax);
    m_facts->setText(tr("%1 min").arg(lab.minutes) + QStringLiteral("   ") + points);
    m_goesOn = why == WhatNext::Why::GoOn && progress.isKept;
    m_button->setText(m_goesOn             ? tr("Continue")
            : why == WhatNext::Why::GoOn   ? tr("Start over")
            : why == WhatNext::Why::Better ? tr("Play again")
                                           : tr("Start"));
    m_button->setAccessibleDescription(m_lead->text() + QStringLiteral(": ") + lab.title);
}

} // namespace halab::app
