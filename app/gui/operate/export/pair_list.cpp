#include "gui/operate/export/pair_list.h"

#include "gui/kit/theme/theme.h"

#include <QPainter>
#include <QSignalBlocker>
#include <QStyledItemDelegate>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int idRole = Qt::UserRole, detailRole = Qt::UserRole + 1, depthRole = Qt::UserRole + 2,
              alarmRole = Qt::UserRole + 3;
constexpr int rowSidePadding = 10, indentPerLevel = 14, rowVerticalPadding = 8;

class PairDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override
    {
        return {60, QFontMetrics(Theme::font()).height() + rowVerticalPadding};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const auto& theme = Theme::instance();
        const bool isHeading = index.data(idRole).toString().isEmpty();
        const bool isCurrent = option.state & QStyle::State_Selected;
        const QColor background = isCurrent ? theme.colors().accentSoft : theme.colors().panel;
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        if (isCurrent) {
            painter->setPen(Qt::NoPen);
            painter->setBrush(background);
            painter->drawRoundedRect(option.rect, 6, 6);
            painter->fillRect(
                QRect(option.rect.left(), option.rect.top() + 4, 3, option.rect.height() - 8), theme.colors().accent);
        }
        const int left = rowSidePadding + indentPerLevel * index.data(depthRole).toInt();
        QRect row = option.rect.adjusted(left, 0, -rowSidePadding, 0);
        const auto textFont = Theme::font(1, isCurrent ? QFont::DemiBold : QFont::Normal);
        const auto text = index.data(Qt::DisplayRole).toString();
        painter->setFont(Theme::font(0.92));
        painter->setPen(
            theme.readable(index.data(alarmRole).toBool() ? theme.colors().alert : theme.colors().muted, background));
        const auto detail = index.data(detailRole).toString(); // the detail is elided first, then the main text
        const int freeWidth = row.width() - rowSidePadding - QFontMetrics(textFont).horizontalAdvance(text);
        const int detailWidth =
            std::min(painter->fontMetrics().horizontalAdvance(detail), std::max(freeWidth, row.width() / 4));
        painter->drawText(row, Qt::AlignRight | Qt::AlignVCenter,
            painter->fontMetrics().elidedText(detail, Qt::ElideRight, detailWidth + 1));
        row.setRight(row.right() - detailWidth - rowSidePadding);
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
        if (item && !m_isPopulating)
            Q_EMIT selectedByUser(item->data(idRole).toString());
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
    const auto previousId = currentId();
    m_isPopulating = true;
    m_rows = rows;
    clear();
    for (const auto& row : rows) {
        auto* item = new QListWidgetItem(row.text, this);
        item->setData(idRole, row.id);
        item->setData(detailRole, row.detail);
        item->setData(depthRole, row.depth);
        item->setData(alarmRole, row.isAlarming);
        item->setData(
            Qt::AccessibleTextRole, row.detail.isEmpty() ? row.text : row.text + QStringLiteral(", ") + row.detail);
        item->setToolTip(item->data(Qt::AccessibleTextRole).toString());
        if (row.id.isEmpty())
            item->setFlags(Qt::NoItemFlags);
    }
    m_isPopulating = false;
    setCurrent(previousId);
    updateGeometry();
}

void PairList::setOptional(int visibleRowsMax)
{
    m_visibleRowsMax = visibleRowsMax;
    setVerticalScrollBarPolicy(Qt::ScrollBarAsNeeded);
}

QString PairList::currentId() const { return currentItem() ? currentItem()->data(idRole).toString() : QString(); }

void PairList::setCurrent(const QString& id)
{
    const QSignalBlocker blocker(this);
    const auto matches = [&](const Row& row) { return !row.id.isEmpty() && row.id == id; };
    auto found = std::ranges::find_if(m_rows, matches);
    if (found == m_rows.end() && m_visibleRowsMax == 0)
        found = std::ranges::find_if(m_rows, [](const Row& row) { return !row.id.isEmpty(); });
    setCurrentRow(found == m_rows.end() ? -1 : int(found - m_rows.begin()));
}

QSize PairList::sizeHint() const
{
    const int row = QFontMetrics(Theme::font()).height() + rowVerticalPadding;
    return {20 * Theme::letter(),
        row * (m_visibleRowsMax > 0 ? std::min(count(), m_visibleRowsMax) : count()) + 2 * frameWidth() + 4};
}

} // namespace halab::app
