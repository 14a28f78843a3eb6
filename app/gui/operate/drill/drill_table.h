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

    /// Updates the rows and preserves the current cell.
    void showRows(const std::vector<lab::drill::DrillRow>& rows);
    /// Selects the first cell that refers to the finding with this index.
    void goToFinding(std::size_t finding);

    const lab::drill::DrillRow* currentRow() const; ///< nullptr if no row is selected
    /// Returns the finding index of the current cell, or else of the worst cell in its row.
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

/// Describes a cell, such as "kept (+15 s)" or "broken (lost)".
QString drillCellText(const lab::drill::DrillCell& cell);

} // namespace halab::app
