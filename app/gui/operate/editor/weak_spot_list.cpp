#include "gui/operate/editor/weak_spot_list.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

WeakSpotList::WeakSpotList(QWidget* parent)
    : QWidget(parent)
    , m_heading(new WrapLabel(this))
    , m_progress(new WrapLabel(this))
    , m_column(new QVBoxLayout(this))
{
    m_heading->setObjectName(QStringLiteral("weakSpotsHeading"));
    m_heading->setFont(Theme::font(1.15, QFont::DemiBold));
    m_progress->setObjectName(QStringLiteral("weakSpotsProgress"));
    m_progress->setProperty("role", "muted");
    m_column->setContentsMargins(0, 8, 0, 4);
    m_column->setSpacing(6);
    for (auto* label : {m_heading, m_progress}) {
        m_column->addWidget(label);
    }
}

void WeakSpotList::setStatus(const QString& heading, const char* role, const QString& progress)
{
    m_heading->setText(heading);
    setLook(m_heading, "role", QString::fromLatin1(role));
    m_progress->setText(progress);
}

void WeakSpotList::setItems(const QList<Item>& items)
{
    qsizetype unchanged = 0; // their cards stay, and so does the keyboard focus
    while (unchanged < std::min(items.size(), m_items.size()) && items[unchanged] == m_items[unchanged])
        ++unchanged;
    while (m_cards.size() > unchanged) {
        auto* card = m_cards.takeLast();
        card->hide();
        card->deleteLater(); // one of its buttons may be the sender
    }
    m_items = items;
    while (m_cards.size() < items.size()) {
        m_cards << makeCard(items[m_cards.size()], std::size_t(m_cards.size()));
        m_column->insertWidget(m_column->indexOf(m_progress), m_cards.back());
    }
}

QWidget* WeakSpotList::makeCard(const Item& item, std::size_t spot)
{
    auto* card = new QFrame(this);
    card->setProperty("card", "alert");
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(12, 10, 12, 10);
    column->setSpacing(4);
    const auto addText = [&](const QString& text, const char* role) {
        auto* label = new WrapLabel(card);
        label->setText(addBreakHints(text));
        label->setProperty("role", role);
        column->addWidget(label);
    };
    addText(item.title, "title");
    auto* row = new QHBoxLayout; // above the texts, which grow while the search runs
    column->addLayout(row);
    if (!item.fix.isEmpty())
        addText(tr("Fix: %1").arg(item.fix), "");
    addText(item.text, "");
    const auto addButton = [&](const char* name, const QString& text, void (WeakSpotList::*signal)(std::size_t)) {
        auto* button = new QPushButton(sanitizeLabel(text), card);
        button->setObjectName(QString::fromLatin1(name));
        button->setAccessibleDescription(item.title + QStringLiteral(". ") + item.text);
        connect(button, &QPushButton::clicked, this, [this, signal, spot] { (this->*signal)(spot); });
        row->addWidget(button);
    };
    addButton("watchWeakSpot", tr("Watch it"), &WeakSpotList::watchRequested);
    if (!item.fix.isEmpty())
        addButton("fixWeakSpot", tr("Fix it"), &WeakSpotList::fixRequested);
    row->addStretch(1);
    return card;
}

} // namespace halab::app
