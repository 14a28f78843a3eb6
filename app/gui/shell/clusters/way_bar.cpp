#include "gui/shell/clusters/way_bar.h"

#include "convert/alert_ways.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QHBoxLayout>
#include <QPushButton>

namespace halab::app {

WayBar::WayBar(QWidget* parent)
    : QFrame(parent)
    , m_verdict(new ElidedLabel(this))
    , m_title(new ElidedLabel(this))
    , m_labels(new ElidedLabel(this))
    , m_sentence(new WrapLabel(this))
    , m_verdictButton(new QPushButton(tr("Verdict"), this))
    , m_settingsButton(new QPushButton(tr("Settings"), this))
    , m_fireButton(new QPushButton(this))
{
    setObjectName(QStringLiteral("canvasBar"));
    const std::initializer_list<std::pair<QWidget*, const char*>> names{{m_verdict, "verdict"}, {m_title, "wayTitle"},
        {m_sentence, "waySentence"}, {m_verdictButton, "verdictDetails"}, {m_settingsButton, "waySettings"},
        {m_fireButton, "fireWay"}};
    for (const auto& [widget, name] : names)
        widget->setObjectName(QString::fromLatin1(name));
    m_title->setProperty("role", "title");
    m_labels->setProperty("role", "muted");
    m_sentence->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_verdictButton->setToolTip(tr("Show the verdict beside the topology"));
    auto* card = new QFrame(this);
    card->setProperty("card", "true");
    auto *heading = new QHBoxLayout, *row = new QHBoxLayout(card);
    heading->setSpacing(10);
    heading->addWidget(m_verdict);
    heading->addWidget(m_title);
    heading->addWidget(m_labels, 1);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(1);
    texts->addLayout(heading);
    texts->addWidget(m_sentence);
    row->setContentsMargins(14, 4, 12, 2);
    row->addLayout(texts, 1);
    for (auto* button : {m_verdictButton, m_settingsButton, m_fireButton})
        row->addWidget(button);
    auto* outer = new QHBoxLayout(this);
    outer->setContentsMargins(12, 0, 12, 5);
    outer->addWidget(card);
    connect(m_verdictButton, &QPushButton::clicked, this, &WayBar::verdictRequested);
    connect(m_settingsButton, &QPushButton::clicked, this, &WayBar::settingsRequested);
    connect(m_fireButton, &QPushButton::clicked, this, &WayBar::fireToggled);
    // The height is fixed, so that the topology does not move when another alert is selected.
    const auto applyTheme = [this] { m_sentence->setFixedHeight(2 * QFontMetrics(Theme::font()).lineSpacing()); };
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    applyTheme();
    setWay(nullptr, false);
    setFiring(false);
}

void WayBar::setVerdict(const QString& sentence, const QString& role)
{
    m_verdict->setText(sentence);
    setLook(m_verdict, "role", role);
}

void WayBar::setWay(const convert::AlertWay* way, bool hasSettings)
{
    m_verdict->setVisible(way == nullptr);
    m_title->setVisible(way != nullptr);
    m_settingsButton->setVisible(way != nullptr && hasSettings);
    m_fireButton->setVisible(way != nullptr && !way->examples.empty() && !way->senders.empty());
    m_title->setText(way ? sanitizeLine(way->title) : QString());
    m_labels->setText(way ? sanitizeLine(way->labels) : QString());
    m_sentence->setText(way ? addBreakHints(sanitizeLine(way->sentence))
                            : tr("Select an alert under “Who gets what”, or a receiver, to see its way."));
    m_sentence->setToolTip(way ? sanitizeLine(way->sentence) : QString());
    setLook(m_sentence, "role", way ? QString() : QStringLiteral("muted"));
}

void WayBar::setFiring(bool isFiring)
{
    m_fireButton->setText(isFiring ? tr("End it") : tr("Fire it"));
    m_fireButton->setToolTip(isFiring ? tr("Resolve the alert")
                                      : tr("Make the Prometheus servers send this alert. Stop a server first to see "
                                           "whether it arrives anyway."));
}

} // namespace halab::app
