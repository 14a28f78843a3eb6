#include "gui/inspector/query/chart_legend.h"

#include "gui/inspector/query/range_chart.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QStyledItemDelegate>

namespace halab::app {

namespace {

class LegendDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override { return {60, QFontMetrics(Theme::font(0.92)).height() + 6}; }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const auto& colors = Theme::instance().colors();
        const bool shown = index.data(ChartLegendModel::shownRole).toBool();
        const bool current = (option.state & QStyle::State_HasFocus) || (option.state & QStyle::State_MouseOver);
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        if (current)
            painter->fillRect(option.rect, colors.accentSoft);
        QRect row = option.rect.adjusted(6, 0, -6, 0);
        const int middle = row.center().y();
        auto pen = index.data(ChartLegendModel::penRole).value<QPen>();
        if (!shown)
            pen.setColor(colors.hairline);
        painter->setPen(pen);
        painter->drawLine(row.left(), middle, row.left() + 20, middle);
        row.setLeft(row.left() + 28);
        auto font = Theme::font(0.92);
        font.setStrikeOut(!shown);
        const auto value = index.data(ChartLegendModel::valueRole).toString();
        painter->setFont(Theme::mono(0.88));
        painter->setPen(colors.text);
        if (!value.isEmpty()) {
            painter->drawText(row, Qt::AlignRight | Qt::AlignVCenter, value);
            row.setRight(row.right() - painter->fontMetrics().horizontalAdvance(value) - 10);
        }
        painter->setFont(font);
        painter->setPen(shown ? colors.text : colors.muted);
        painter->drawText(row, Qt::AlignLeft | Qt::AlignVCenter, painter->fontMetrics().elidedText(index.data().toString(), Qt::ElideMiddle, row.width()));
        painter->restore();
    }
};

} // namespace

QStringList distinguishingTexts(const QList<AnswerSeries>& series, qsizetype count)
{
    QStringList out;
    if (series.isEmpty())
        return out;
    const auto common = [&](const std::pair<QString, QString>& label) {
        return series.size() > 1 && std::all_of(series.begin(), series.end(), [&](const AnswerSeries& one) { return one.labels.contains(label); });
    };
    QList<std::pair<QString, QString>> shared;
    for (const auto& label : series.front().labels)
        if (common(label))
            shared << label;
    const bool sameName = series.size() > 1 && std::all_of(series.begin(), series.end(), [&](const AnswerSeries& one) { return one.name == series.front().name; });
    for (const auto& one : series.mid(0, count)) {
        auto labels = one.labels;
        labels.removeIf([&shared](const auto& label) { return shared.contains(label); });
        out << (labels.isEmpty() ? one.text : seriesText(sameName ? QString() : one.name, labels));
    }
    return out;
}

ChartLegendModel::ChartLegendModel(RangeChart& chart, QObject* parent)
    : QAbstractListModel(parent)
    , m_chart(chart)
{
}

void ChartLegendModel::reset()
{
    beginResetModel();
    m_names = m_chart.answer() ? distinguishingTexts(m_chart.answer()->series, m_chart.seriesCount()) : QStringList();
    endResetModel();
}

void ChartLegendModel::refresh()
{
    if (!m_names.isEmpty())
        Q_EMIT dataChanged(index(0), index(rowCount() - 1));
}

int ChartLegendModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : int(m_names.size()); }

QVariant ChartLegendModel::data(const QModelIndex& index, int role) const
{
    if (role == penRole && index.isValid())
        return m_chart.penOf(index.row(), 2.4);
    if (!index.isValid() || index.row() >= m_names.size())
        return {};
    const auto& series = m_chart.answer()->series[index.row()];
    switch (role) {
    case Qt::DisplayRole:
        return sanitizeLine(m_names[index.row()]);
    case Qt::ToolTipRole:
        return ChartLegend::tr("%1\nClick to hide this series. Ctrl+click to show only this one.").arg(sanitizeLine(series.text));
    case Qt::AccessibleTextRole:
        return m_chart.isSeriesShown(index.row()) ? sanitizeLine(series.text) : ChartLegend::tr("%1, hidden").arg(sanitizeLine(series.text));
    case shownRole:
        return m_chart.isSeriesShown(index.row());
    case valueRole:
        if (m_chart.reading())
            if (const auto value = m_chart.valueAt(index.row(), m_chart.reading()->time))
                return roundedText(*value);
        return {};
    default:
        return {};
    }
}

ChartLegend::ChartLegend(RangeChart& chart, QWidget* parent)
    : QListView(parent)
    , m_chart(chart)
{
    setObjectName(QStringLiteral("chartLegend"));
    setAccessibleName(tr("Series of the chart"));
    m_model = new ChartLegendModel(chart, this);
    setModel(m_model);
    setItemDelegate(new LegendDelegate(this));
    setUniformItemSizes(true);
    setMouseTracking(true);
    setFrameShape(QFrame::NoFrame);
    setEditTriggers(NoEditTriggers);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Maximum);
    connect(&chart, &RangeChart::readingChanged, m_model, &ChartLegendModel::refresh);
    connect(&Theme::instance(), &Theme::changed, this, [this] { updateGeometry(); });
}

void ChartLegend::seriesChanged()
{
    m_model->reset();
    updateGeometry();
}

QSize ChartLegend::sizeHint() const
{
    const int row = sizeHintForRow(0) > 0 ? sizeHintForRow(0) : QFontMetrics(Theme::font()).height() + 6;
    return {200, std::clamp(model() ? model()->rowCount() : 0, 0, rowsShown) * row + 4};
}

QSize ChartLegend::minimumSizeHint() const
{
    const int row = QFontMetrics(Theme::font(0.92)).height() + 6;
    return {80, std::min(model() ? model()->rowCount() : 0, 2) * row + 4};
}

void ChartLegend::toggle(int series)
{
    m_chart.setSeriesShown(series, !m_chart.isSeriesShown(series));
    m_model->refresh();
}

void ChartLegend::alone(int series)
{
    bool already = m_chart.isSeriesShown(series);
    for (int i = 0; i < m_chart.seriesCount(); ++i)
        already = already && (i == series || !m_chart.isSeriesShown(i));
    for (int i = 0; i < m_chart.seriesCount(); ++i)
        m_chart.setSeriesShown(i, already || i == series);
    m_model->refresh();
}

void ChartLegend::keyPressEvent(QKeyEvent* event)
{
    const int row = currentIndex().row();
    if (row >= 0 && event->key() == Qt::Key_Space)
        toggle(row);
    else if (row >= 0 && (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter))
        alone(row);
    else
        QListView::keyPressEvent(event);
}

void ChartLegend::mouseReleaseEvent(QMouseEvent* event)
{
    QListView::mouseReleaseEvent(event);
    const auto index = indexAt(event->pos());
    if (!index.isValid() || event->button() != Qt::LeftButton)
        return;
    if (event->modifiers() & Qt::ControlModifier)
        alone(index.row());
    else
        toggle(index.row());
}

} // namespace halab::app
