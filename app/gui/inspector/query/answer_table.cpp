#include "gui/inspector/query/answer_table.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/row_table.h"
#include "gui/kit/widgets/wrapped_text.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QHeaderView>
#include <QMenu>
#include <QPainter>
#include <QStyledItemDelegate>

namespace halab::app {

namespace {

constexpr int cellPadding = 9;

/// Lines end between labels, and behind the name where that saves the first label; only what is longer than a line is
/// torn.
QString brokenBetweenLabels(const QString& series, const QFontMetrics& metrics, int width)
{
    const auto fits = [&](const QString& text) { return metrics.horizontalAdvance(text.trimmed()) <= width; };
    const auto brace = series.indexOf(u'{');
    QString out, line;
    for (qsizetype from = 0; from < series.size();) {
        const auto comma = series.indexOf(u"\", ", from);
        const auto end = from == 0 && brace > 0 ? brace + 1 : comma < 0 ? series.size() : comma + 3;
        const auto label = series.sliced(from, end - from);
        if (!line.isEmpty() && !fits(line + label) && (!line.endsWith(u'{') || fits(label))) {
            out += line.trimmed() + QChar::LineSeparator;
            line.clear();
        }
        line += label;
        from = end;
    }
    return out + line;
}

/// Of a row that goes on with the series above it: its text is only a reminder.
bool repeatsSeries(const AnswerModel& model, int row)
{
    return row > 0 && model.seriesAt(row) == model.seriesAt(row - 1);
}

/// The series of a short answer on as many lines as it needs; a style's own delegate cuts long words.
class SeriesDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const auto* table = static_cast<const AnswerTable*>(option.widget);
        if (!table || table->answer()->hasLabelColumns())
            return QStyledItemDelegate::paint(painter, option, index);
        QStyleOptionViewItem ground(option);
        initStyleOption(&ground, index);
        ground.text.clear();
        table->style()->drawControl(QStyle::CE_ItemViewItem, &ground, painter, table);
        const auto& colors = Theme::instance().colors();
        const auto box = option.rect.adjusted(cellPadding, 0, -cellPadding, 0);
        const bool repeats = repeatsSeries(*table->answer(), index.row());
        const QFontMetrics metrics(option.font);
        const auto text = index.data().toString();
        painter->setFont(option.font);
        painter->setPen(repeats ? colors.muted : colors.text);
        if (repeats || !table->isWrapped())
            painter->drawText(
                box, Qt::AlignLeft | Qt::AlignVCenter, metrics.elidedText(text, Qt::ElideMiddle, box.width()));
        else
            drawWrappedText(
                *painter, box, brokenBetweenLabels(text, metrics, box.width()), Qt::AlignLeft | Qt::AlignVCenter);
    }
};

/// A number that is wider than its column loses digits at its end, rounded, never in its middle. The tool tip and
/// copies have all.
class ValueDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override
    {
        QStyledItemDelegate::initStyleOption(option, index);
        if (index.column() != static_cast<const AnswerModel*>(index.model())->valueColumn())
            return;
        bool isNumber = false;
        const double value = option->text.toDouble(&isNumber);
        const int room = option->rect.width() - 2 * cellPadding - 4; // the style keeps some more
        for (int digits = 15; isNumber && digits >= 3 && option->fontMetrics.horizontalAdvance(option->text) > room;
             --digits)
            option->text = QString::number(value, 'g', digits);
    }
};

} // namespace

AnswerTable::AnswerTable(QWidget* parent)
    : QTableView(parent)
{
    setObjectName(QStringLiteral("expressionTable"));
    setAccessibleName(tr("Result of the expression"));
    m_model = new AnswerModel(this);
    setModel(m_model);
    setItemDelegate(new ValueDelegate(this));
    setItemDelegateForColumn(0, new SeriesDelegate(this));
    configureRowTable(*this);
    setSelectionMode(ExtendedSelection);
    setEditTriggers(NoEditTriggers);
    setMinimumHeight(QFontMetrics(Theme::font()).height() * 8);
    setTextElideMode(Qt::ElideMiddle);
    setAlternatingRowColors(true);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollMode(ScrollPerPixel);
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSortIndicatorClearable(true); // a third click: the node's own order again
    horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
    setSortingEnabled(true);
    connect(m_model, &QAbstractItemModel::layoutChanged, this, &AnswerTable::fit); // rows of several lines moved
    connect(&Theme::instance(), &Theme::changed, this, &AnswerTable::applyTheme);
    applyTheme();
}

void AnswerTable::applyTheme()
{
    const int row = QFontMetrics(Theme::font()).height() + 9;
    verticalHeader()->setMinimumSectionSize(row);
    verticalHeader()->setDefaultSectionSize(row);
    fit();
}

/// Looks at some rows only: a column of ten thousand values is as wide as its first hundred, and is dragged otherwise.
int AnswerTable::sizeHintForColumn(int column) const
{
    constexpr int looked = 100;
    const QFontMetrics metrics(font());
    int width = metrics.horizontalAdvance(m_model->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString()) + 28;
    for (int row = 0; row < std::min(looked, m_model->rowCount()); ++row)
        width = std::max(width, metrics.horizontalAdvance(m_model->index(row, column).data().toString()) + 24);
    return width;
}

/// A value has what the series leave in a table of this width, and room for five digits at least.
int AnswerTable::valueWidthMax(int width) const
{
    const int digits = QFontMetrics(font()).horizontalAdvance(QStringLiteral("0.00000")) + 2 * cellPadding + 4;
    return std::max(width - sizeHintForColumn(0), digits);
}

int AnswerTable::seriesWidth(int width) const
{
    const int room = valueWidthMax(width);
    int others = 0;
    for (int column = m_model->valueColumn(); column < m_model->columnCount(); ++column)
        others += std::min(sizeHintForColumn(column), room);
    return std::max(120, width - others);
}

int AnswerTable::heightOf(int row, int seriesWidth) const
{
    const int line = verticalHeader()->defaultSectionSize(), room = seriesWidth - 2 * cellPadding;
    if (!isWrapped() || repeatsSeries(*m_model, row))
        return line;
    const auto text = brokenBetweenLabels(m_model->index(row, 0).data().toString(), QFontMetrics(font()), room);
    return std::max(wrappedTextHeight(text, font(), room) + 9, line);
}

/// A scroll bar takes width, so that series may need another line, and with it the bar. It comes only where the rows have
/// no room without it.
void AnswerTable::decideScrollBar()
{
    bool fits = isWrapped();
    if (fits) {
        const auto whole = maximumViewportSize();
        const int width = seriesWidth(whole.width());
        int height = 0;
        for (int row = 0, rows = m_model->rowCount(); row < rows; ++row)
            height += heightOf(row, width);
        fits = height <= whole.height();
    }
    setVerticalScrollBarPolicy(fits ? Qt::ScrollBarAlwaysOff : Qt::ScrollBarAsNeeded);
}

void AnswerTable::fit()
{
    decideScrollBar();
    const int value = m_model->valueColumn(), columns = m_model->columnCount();
    if (!m_model->hasLabelColumns()) {
        const int width = viewport()->width(), room = valueWidthMax(width);
        for (int column = value; column < columns; ++column)
            setColumnWidth(column, std::min(sizeHintForColumn(column), room));
        setColumnWidth(0, seriesWidth(width));
    } else {
        int total = 0;
        const int labelMax = std::max(90, viewport()->width() / 3); // a long one leaves the others in sight
        for (int column = 0; column < columns; ++column) {
            const int width = std::min(sizeHintForColumn(column), column < value ? labelMax : 320);
            setColumnWidth(column, width);
            total += width;
        }
        // What is left over stands between the labels and the value.
        if (total < viewport()->width() && value > 0)
            setColumnWidth(value - 1, columnWidth(value - 1) + viewport()->width() - total);
    }
    // Each row by itself: what a new default size does to rows of several lines differs between versions of Qt.
    for (int row = 0, rows = m_model->rowCount(); row < rows; ++row)
        if (const int height = heightOf(row, columnWidth(0)); rowHeight(row) != height)
            setRowHeight(row, height);
}

bool AnswerTable::isWrapped() const { return m_model->rowCount() <= wrappedRowsMax && !m_model->hasLabelColumns(); }

void AnswerTable::resizeEvent(QResizeEvent* event)
{
    QTableView::resizeEvent(event);
    if (event->oldSize() != event->size())
        fit();
}

QString AnswerTable::asText(bool all) const
{
    QList<int> rows;
    for (const auto& index : selectionModel()->selectedRows())
        rows << index.row();
    std::sort(rows.begin(), rows.end());
    return all || rows.isEmpty() ? m_model->asText() : m_model->asText(rows);
}

void AnswerTable::keyPressEvent(QKeyEvent* event)
{
    if (event->matches(QKeySequence::Copy))
        QGuiApplication::clipboard()->setText(asText(false));
    else if (event->key() == Qt::Key_Menu || (event->key() == Qt::Key_F10 && event->modifiers() == Qt::ShiftModifier))
        showMenu(viewport()->mapToGlobal(visualRect(currentIndex()).bottomLeft()));
    else
        QTableView::keyPressEvent(event);
}

void AnswerTable::contextMenuEvent(QContextMenuEvent* event) { showMenu(event->globalPos()); }

void AnswerTable::showMenu(const QPoint& globalPosition)
{
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setObjectName(QStringLiteral("answerMenu"));
    const auto copy = [](const QString& text) { QGuiApplication::clipboard()->setText(text); };
    if (const auto* series = m_model->seriesAt(currentIndex().row())) {
        const int row = currentIndex().row();
        menu->addAction(tr("Copy the &rows"), this, [this, copy] { copy(asText(false)); });
        menu->addAction(tr("Copy the &value"), this, [this, copy, row] { copy(m_model->index(row, m_model->valueColumn()).data().toString()); });
        menu->addAction(tr("Copy the &series"), this, [copy, text = series->text] { copy(text); });
        if (!series->name.isEmpty())
            menu->addAction(tr("Query this series &alone"), this, [this, text = series->text] { Q_EMIT selectorWanted(text); });
        menu->addSeparator();
    }
    menu->addAction(tr("&Copy the whole table"), this, [this, copy] { copy(asText(true)); });
    auto* sorting = menu->addMenu(tr("S&ort by"));
    for (int column = 0; column < m_model->columnCount(); ++column) {
        const auto title = m_model->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
        sorting->addAction(tr("%1, ascending").arg(title), this, [this, column] { sortByColumn(column, Qt::AscendingOrder); });
        sorting->addAction(tr("%1, descending").arg(title), this, [this, column] { sortByColumn(column, Qt::DescendingOrder); });
    }
    sorting->addAction(tr("Original order"), this, [this] { sortByColumn(-1, Qt::AscendingOrder); });
    menu->popup(globalPosition);
}

} // namespace halab::app
