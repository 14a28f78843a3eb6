#pragma once

#include "gui/inspector/figures/legend_label.h"

#include <QFrame>
#include <QList>

class QBoxLayout;
class QHBoxLayout;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace halab::app {

class ElidedLabel;
class FigureView;
class LabChart;
class WrapLabel;

/// A card with a chart, a table of the same data and a summary. Chart and table are side by side, or stacked if the
/// card is narrow.
class FigureCard : public QFrame {
    Q_OBJECT

public:
    /// Creates a card that shows `chart` and `table` under `title`. Takes ownership of both widgets.
    FigureCard(const QString& title, LabChart* chart, FigureView* table, QWidget* parent = nullptr);

    void setTitle(const QString& title);
    void setSubtitle(const QString& text);
    /// Adds a control next to the title.
    void addTool(QWidget* tool);

    struct LegendEntry {
        LegendLabel::Swatch swatch = LegendLabel::Swatch::Line;
        QColor color;
        QString text;
    };
    void setLegend(const QList<LegendEntry>& entries);
    /// Sets the texts below the table. Screen readers announce `summary` before the table.
    void setSummary(const QString& summary, const QString& detail);
    /// Shows `text` instead of the chart and table. An empty text shows them again.
    void setPlaceholder(const QString& text);
    /// Hides the chart and its legend, leaving only the table.
    void setChartHidden(bool hidden);

Q_SIGNALS:
    void csvCopyRequested();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void buildHeader(const QString& title);
    void updateLayout();
    void shareWidth();

    FigureView* m_table;
    QLabel* m_title = nullptr;
    ElidedLabel* m_subtitle = nullptr;
    QVBoxLayout* m_column = nullptr;
    QHBoxLayout* m_headerLayout = nullptr;
    /// The row that holds the figure's controls. It sits next to the title, or below the title in a narrow card.
    QWidget* m_toolRow = nullptr;
    QHBoxLayout* m_toolLayout = nullptr;
    QPushButton* m_csvButton = nullptr;
    QWidget* m_body = nullptr;
    QBoxLayout* m_bodyLayout = nullptr; ///< Holds the chart with its legend, and the table with its summary.
    QWidget* m_chartPane = nullptr;
    QWidget* m_legendRow = nullptr;
    QList<LegendLabel*> m_legendLabels;
    WrapLabel* m_summaryLabel = nullptr;
    WrapLabel* m_detailLabel = nullptr;
    WrapLabel* m_placeholderLabel = nullptr;
};

} // namespace halab::app
