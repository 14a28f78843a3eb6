#pragma once

// The table of failures (rows) against promises (columns), which fills in while a drill runs.

#include "drill/report.h"

#include <QTableView>

#include <optional>

namespace halab::app {

class DrillModel;

class DrillTable : public QTableView {
    Q_OBJECT

public:
    explicit DrillTable(QWidget* parent);

    /// Updates the rows. The current cell keeps its row and column number.
    void showRows(const std::vector<drill::DrillRow>& rows);
    /// Selects the first cell that refers to the finding with this index. If that cell's column is hidden, selects the
    /// row's title instead.
    void goToFinding(std::size_t finding);

    /// Returns the selected row of the drill report, or nullptr if no row is selected.
    const drill::DrillRow* currentRow() const;
    /// Returns the index of the current cell's finding. Falls back to the finding of the worst cell in the row, and
    /// then to std::nullopt.
    std::optional<std::size_t> currentFinding() const;

Q_SIGNALS:
    void cellSelectedByUser();

protected:
    void resizeEvent(QResizeEvent* event) override;
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;

private:
    void updateSectionSizes();

    DrillModel* m_model;
};

/// Returns the verdict and detail of a cell in the drill's result table, such as "kept (+15 s)" or "broken (lost)".
QString drillCellText(const drill::DrillCell& cell);

} // namespace halab::app
