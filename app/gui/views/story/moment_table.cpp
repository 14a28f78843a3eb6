#include "gui/views/story/moment_table.h"

#include "common/lab_time.h"
#include "explain/formatting.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/row_table.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QIcon>
#include <QKeyEvent>
#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

/// Returns a filled dot for a directly observed event, or a dashed ring for an inferred one.
QIcon evidenceIcon(bool isObserved)
{
    constexpr int side = 16, pixelRatio = 2;
    const auto& colors = Theme::instance().colors();
    QPixmap pixmap(side * pixelRatio, side * pixelRatio);
    pixmap.setDevicePixelRatio(pixelRatio);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF box(3.5, 3.5, side - 7, side - 7);
    if (isObserved) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.text);
    } else {
        QPen pen(colors.muted, 1.5);
        pen.setDashPattern({1.6, 1.2});
        painter.setPen(pen);
    }
    painter.drawEllipse(box);
    painter.end();
    return {pixmap};
}

} // namespace

void MomentModel::setMoments(
    std::vector<explain::StoryTimelineEntry> moments, const QString& logFolder, halab::Time labStart)
{
    beginResetModel();
    m_logFolder = logFolder;
    m_labStart = labStart;
    m_moments = std::move(moments);
    endResetModel();
}

int MomentModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : int(m_moments.size()); }

QString MomentModel::rowText(int row) const
{
    const auto text = [&](Column column) { return index(row, column).data().toString(); };
    const auto kind = m_moments[std::size_t(row)].isObserved ? tr("observed") : tr("concluded");
    return QStringList{text(Time), text(Node), text(Description), kind, text(Evidence)}.join(QStringLiteral("  "));
}

/// Returns a text such as "alertmanager-1.log, line 214: “Notify success”", or the reasoning if there is no log line.
QString MomentModel::sourceText(const explain::StoryTimelineEntry& moment) const
{
    if (moment.source.line == 0)
        return sanitizeLine(moment.evidence);
    auto file = sanitizeLine(moment.source.file);
    if (file.startsWith(m_logFolder))
        file.remove(0, m_logFolder.size());
    return tr("%1, line %2: “%3”").arg(file).arg(moment.source.line).arg(sanitizeLine(moment.source.message));
}

QVariant MomentModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || index.row() >= rowCount())
        return {};
    const auto& moment = m_moments[std::size_t(index.row())];
    if (role == Qt::DecorationRole && index.column() == Evidence)
        return evidenceIcon(moment.isObserved);
    if (role == Qt::FontRole && index.column() == Time)
        return Theme::mono(0.95);
    if (role == Qt::FontRole && index.column() == Description && !moment.isObserved)
        return Theme::font(1, QFont::DemiBold);
    if (role == Qt::AccessibleTextRole && index.column() == Evidence)
        return (moment.isObserved ? tr("observed: %1") : tr("concluded: %1")).arg(sourceText(moment));
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole)
        return {};
    switch (index.column()) {
    case Time:
        if (!isZero(m_labStart))
            return labTime(moment.at, m_labStart);
        return role == Qt::ToolTipRole ? QString::fromStdString(explain::formatLongDate(moment.at))
                                       : QString::fromStdString(explain::formatTimeOfDay(moment.at));
    case Node:
        return sanitizeLine(moment.member);
    case Description:
        return sanitizeLine(moment.description);
    case Evidence:
        return sourceText(moment);
    default:
        return {};
    }
}

QVariant MomentModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return QStringList{
        isZero(m_labStart) ? tr("Time, UTC") : tr("Time"), tr("Node"), tr("What happened"), tr("Observed or concluded")}
        .value(section);
}

MomentTable::MomentTable(QWidget* parent)
    : QTableView(parent)
    , m_model(new MomentModel(this))
{
    setObjectName(QStringLiteral("storyMoments"));
    setAccessibleName(tr("What happened, with its source"));
    setModel(m_model);
    configureRowTable(*this);
    setWordWrap(true);
    setTextElideMode(Qt::ElideMiddle); // for single words that are too long to wrap
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollMode(ScrollPerPixel);
    connect(selectionModel(), &QItemSelectionModel::currentRowChanged, this,
        [this](const QModelIndex& current) { Q_EMIT selectedMomentChanged(current.isValid() ? current.row() : -1); });
    connect(
        this, &QTableView::activated, this, [this](const QModelIndex& index) { Q_EMIT momentActivated(index.row()); });
    connect(&Theme::instance(), &Theme::changed, this, &MomentTable::fitColumns);
}

void MomentTable::setMoments(
    const std::vector<explain::StoryTimelineEntry>& moments, const QString& logFolder, halab::Time labStart)
{
    m_isRowObserved.clear();
    for (const auto& moment : moments)
        m_isRowObserved.push_back(moment.isObserved);
    m_model->setMoments(moments, logFolder, labStart);
    fitColumns();
    updateGeometry();
}

void MomentTable::selectMoment(int moment)
{
    if (moment < 0)
        return selectionModel()->clear();
    if (moment != currentIndex().row())
        setCurrentIndex(m_model->index(moment, 0));
}

void MomentTable::setVisibleKinds(bool observed, bool concluded)
{
    for (std::size_t i = 0; i < m_isRowObserved.size(); ++i)
        setRowHidden(int(i), !(m_isRowObserved[i] ? observed : concluded));
}

void MomentTable::copyCurrentRow() const
{
    if (currentIndex().isValid())
        QGuiApplication::clipboard()->setText(m_model->rowText(currentIndex().row()));
}

/// Requests space for 5 to 12 rows, because the table shares its page with other content.
QSize MomentTable::sizeHint() const
{
    constexpr int rowsMin = 5, rowsMax = 12;
    return {QTableView::sizeHint().width(), heightForRows(std::clamp(m_model->rowCount(), rowsMin, rowsMax))};
}

/// Returns a minimum size with space for several rows. In a short window, the whole page then scrolls, instead of the
/// table shrinking to one row.
QSize MomentTable::minimumSizeHint() const
{
    constexpr int rowsMin = 3, rowsMax = 6;
    return {QTableView::minimumSizeHint().width(), heightForRows(std::clamp(m_model->rowCount(), rowsMin, rowsMax))};
}

int MomentTable::heightForRows(int rows) const
{
    const int row = verticalHeader()->defaultSectionSize();
    return horizontalHeader()->sizeHint().height() + rows * row + row / 2;
}

void MomentTable::fitColumns()
{
    verticalHeader()->setDefaultSectionSize(Theme::letter() + 13);
    resizeColumnsToContents();
    // The description gets all the width that the evidence doesn't need, and wraps if that isn't enough.
    constexpr double evidenceFractionMax = 0.4;
    constexpr int columnWidthInFontHeights = 14;
    const int columnWidthMin = columnWidthInFontHeights * Theme::letter();
    const int availableWidth = viewport()->width() - columnWidth(MomentModel::Time) - columnWidth(MomentModel::Node);
    const int evidenceWidth = std::min(columnWidth(MomentModel::Evidence), int(availableWidth * evidenceFractionMax));
    setColumnWidth(MomentModel::Description,
        std::max(std::min(columnWidth(MomentModel::Description), availableWidth - evidenceWidth), columnWidthMin));
    setColumnWidth(MomentModel::Evidence,
        std::max(availableWidth - columnWidth(MomentModel::Description),
            std::min(columnWidth(MomentModel::Evidence), columnWidthMin)));
    constexpr int padding = 6;
    for (int row = 0; row < m_model->rowCount(); ++row)
        setRowHeight(row, std::max(sizeHintForRow(row) + padding, verticalHeader()->defaultSectionSize()));
    scrollTo(currentIndex());
}

void MomentTable::resizeEvent(QResizeEvent* event)
{
    QTableView::resizeEvent(event);
    fitColumns();
}

void MomentTable::keyPressEvent(QKeyEvent* event)
{
    if (event->matches(QKeySequence::Copy))
        return copyCurrentRow();
    QTableView::keyPressEvent(event);
}

} // namespace halab::app
