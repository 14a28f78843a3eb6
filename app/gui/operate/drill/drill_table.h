#pragma once

// A drill's failures and promises as a table, which fills in while the drill runs.

#include "drill/report.h"

#include <QTableView>

#include <optional>

namespace halab::app {

class DrillModel;

class DrillTable : public QTableView {
    Q_OBJECT

public:
    explicit DrillTable(QWidget* parent);

    /// The chosen cell stays.
    void showRows(const std::vector<lab::drill::Row>& rows);
    /// Chooses the first cell that shows a finding.
    void goToFinding(std::size_t finding);

    const lab::drill::Row* currentRow() const; ///< null = none is chosen
    /// That of the chosen cell, or else the worst of its row.
    std::optional<std::size_t> currentFinding() const;

Q_SIGNALS:
    void chosen(); ///< another cell, by the user

protected:
    void resizeEvent(QResizeEvent* event) override;
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;

private:
    void arrange();

    DrillModel* m_model;
};

/// "kept, +15 s", "broken: lost": a cell in words.
QString drillCellText(const lab::drill::Cell& cell);

} // namespace halab::app
