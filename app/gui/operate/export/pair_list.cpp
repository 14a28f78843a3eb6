#include "gui/operate/export/pair_list.h"

#include "gui/kit/theme/theme.h"

#include <QPainter>
#include <QSignalBlocker>
#include <QStyledItemDelegate>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int idRole = Qt::UserRole, moreRole = Qt::UserRole + 1, depthRole = Qt::UserRole + 2;
constexpr int besideRow = 10, perDepth = 14, aroundText = 8;

class PairDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override
    {
        return {60, QFontMetrics(Theme::font()).height() + aroundText};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const auto& theme = Theme::instance();
        const bool isHeading = index.data(idRole).toString().isEmpty();
        const bool isCurrent = option.state & QStyle::State_Selected;
        const QColor ground = isCurrent ? theme.colors().accentSoft : theme.colors().panel;
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        if (isCurrent) {
            painter->setPen(Qt::NoPen);
            painter->setBrush(ground);
            painter->drawRoundedRect(option.rect, 6, 6);
            painter->fillRect(
                QRect(option.rect.left(), option.rect.top() + 4, 3, option.rect.height() - 8), theme.colors().accent);
        }
        const int left = besideRow + perDepth * index.data(depthRole).toInt();
        QRect row = option.rect.adjusted(left, 0, -besideRow, 0);
        const auto textFont = Theme::font(1, isCurrent ? QFont::DemiBold : QFont::Normal);
        const auto text = index.data(Qt::DisplayRole).toString();
        painter->setFont(Theme::font(0.92));
        painter->setPen(theme.readable(theme.colors().muted, ground));
        const auto more = index.data(moreRole).toString(); // elided before the main text is
        const int free = row.width() - besideRow - QFontMetrics(textFont).horizontalAdvance(text);
        const int moreWidth = std::min(painter->fontMetrics().horizontalAdvance(more), std::max(free, row.width() / 4));
        painter->drawText(row, Qt::AlignRight | Qt::AlignVCenter,
            painter->fontMetrics().elidedText(more, Qt::ElideRight, moreWidth + 1));
        row.setRight(row.right() - moreWidth - besideRow);
        painter->setFont(textFont);
        painter->setPen(isHeading ? theme.colors().muted : theme.colors().text);
        painter->drawText(row, Qt::AlignLeft | Qt::AlignVCenter,
            painter->fontMetrics().elidedText(text, Qt::ElideMiddle, row.width()));
        painter->restore();
    }
};

} // namespace

PairList::PairList(const QString& accessibleName, QWidget* parent)
    : QListWidget(parent)
{
    setAccessibleName(accessibleName);
    setItemDelegate(new PairDelegate(this));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    connect(this, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem* item) {
        if (item && !m_isFilling)
            Q_EMIT chosen(item->data(idRole).toString());
    });
    connect(&Theme::instance(), &Theme::changed, this, [this] {
        scheduleDelayedItemsLayout();
        updateGeometry();
    });
}

void PairList::show(const QList<Row>& rows)
{
    if (rows == m_rows)
        return;
    const auto kept = current();
    m_isFilling = true;
    m_rows = rows;
    clear();
    for (const auto& row : rows) {
        auto* item = new QListWidgetItem(row.text, this);
        item->setData(idRole, row.id);
        item->setData(moreRole, row.more);
        item->setData(depthRole, row.depth);
        item->setData(
            Qt::AccessibleTextRole, row.more.isEmpty() ? row.text : row.text + QStringLiteral(", ") + row.more);
        item->setToolTip(row.text);
        if (row.id.isEmpty())
            item->setFlags(Qt::NoItemFlags);
    }
    m_isFilling = false;
    setCurrent(kept);
    updateGeometry();
}

QString PairList::current() const { return currentItem() ? currentItem()->data(idRole).toString() : QString(); }

void PairList::setCurrent(const QString& id)
{
    const QSignalBlocker quiet(this);
    const auto isWanted = [&](const Row& row) { return !row.id.isEmpty() && (id.isEmpty() || row.id == id); };
    auto found = std::ranges::find_if(m_rows, isWanted);
    if (found == m_rows.end())
        found = std::ranges::find_if(m_rows, [](const Row& row) { return !row.id.isEmpty(); });
    setCurrentRow(found == m_rows.end() ? -1 : int(found - m_rows.begin()));
}

QSize PairList::sizeHint() const
{
    const int row = QFontMetrics(Theme::font()).height() + aroundText;
    return {20 * Theme::letter(), row * int(m_rows.size()) + 2 * frameWidth() + 4};
}

} // namespace halab::app
