#include "gui/operate/cluster/recent_card.h"

#include "gui/kit/platform/browser_words.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/small_pieces.h"

#include <QContextMenuEvent>
#include <QHBoxLayout>
#include <QMenu>
#include <QVBoxLayout>

namespace halab::app {

RecentCard::RecentCard(const RecentCluster& cluster, QWidget* parent)
    : QAbstractButton(parent)
    , m_cluster(cluster)
{
    setObjectName(QStringLiteral("recent:") + cluster.title);
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 10, 8, 10);
    column->setSpacing(3);
    const auto title = shownLine(cluster.title);
    const auto when = whenText(cluster.when, QDateTime::currentDateTime());
    const auto about = shownLine(cluster.about);
    auto* head = new QHBoxLayout;
    m_title = new ElidedLabel(this);
    m_title->setText(title);
    auto* date = new QLabel(when, this);
    date->setProperty("role", "muted");
    head->addWidget(m_title, 1);
    head->addWidget(date);
    head->addSpacing(8);
    auto* what = new ElidedLabel(this);
    what->setText(about);
    what->setProperty("role", "muted");
    auto* foot = new QHBoxLayout;
    foot->setSpacing(6);
    QStringList found;
    const auto add = [&](int count, const QString& one, const QString& several, const char* meaning) {
        if (count <= 0)
            return;
        found << (count == 1 ? one : several.arg(count));
        foot->addWidget(makeChip(found.back(), meaning));
    };
    add(cluster.errors, tr("1 error"), tr("%1 errors"), "alert");
    add(cluster.warnings, tr("1 warning"), tr("%1 warnings"), "pending");
    add(cluster.hints, tr("1 hint"), tr("%1 hints"), "gossip");
    if (cluster.isChecked && found.isEmpty())
        add(1, tr("no findings"), {}, "ok");
    foot->addStretch(1);
    m_menu = makeIconButton(this, "recentMenu", tr("Actions for %1").arg(title), {});
    m_menu->setProperty("kind", "plain");
    foot->addWidget(m_menu);
    column->addLayout(head);
    column->addWidget(what);
    column->addLayout(foot);
    for (auto* label : findChildren<QLabel*>())
        label->setAttribute(Qt::WA_TransparentForMouseEvents); // the entire card is one button
    setToolTip(wordsHere(shownText(cluster.paths.join(u'\n'))));
    setAccessibleName((QStringList{title, about, when} + found).join(QStringLiteral(", ")));
    connect(
        m_menu, &QToolButton::clicked, this, [this] { openMenu(m_menu->mapToGlobal(QPoint(0, m_menu->height()))); });
    connect(&Theme::instance(), &Theme::changed, this, &RecentCard::dress);
    dress();
}

QLabel* RecentCard::makeChip(const QString& text, const char* meaning)
{
    auto* chip = new QLabel(text, this);
    chip->setProperty("meaning", QString::fromLatin1(meaning));
    m_chips << chip;
    return chip;
}

void RecentCard::openMenu(const QPoint& globalPosition)
{
    auto* menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("recentCardMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    connect(menu->addAction(tr("&Remove from this list")), &QAction::triggered, this, &RecentCard::forgetWanted);
    menu->popup(globalPosition);
}

void RecentCard::contextMenuEvent(QContextMenuEvent* event) { openMenu(event->globalPos()); }

void RecentCard::dress()
{
    const auto& theme = Theme::instance();
    m_title->setFont(Theme::font(1.0, QFont::DemiBold));
    m_menu->setIcon(symbolIcon(Symbol::More, theme.colors().muted));
    for (auto* chip : m_chips) {
        const auto color = theme.meaning(chip->property("meaning").toString());
        const auto ground = theme.soft(color);
        chip->setFont(Theme::font(11.0 / 13, QFont::DemiBold));
        chip->setStyleSheet(QStringLiteral("color:%1; background:%2; border-radius:5px; padding:2px 7px;")
                                .arg(theme.readable(color, ground).name(), ground.name()));
    }
    update();
}

void RecentCard::paintEvent(QPaintEvent* /*event*/)
{
    constexpr qreal radius = 12;
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const qreal line = hasFocus() ? 2 : 1;
    painter.setPen(QPen(hasFocus() ? colors.accent : underMouse() ? colors.muted : colors.hairline, line));
    painter.setBrush(colors.panel);
    painter.drawRoundedRect(QRectF(rect()).adjusted(line / 2, line / 2, -line / 2, -line / 2), radius, radius);
}

} // namespace halab::app
