#pragma once

// The page "Routes" of a design: its routes in their order, each with the alerts that arrive there.

#include "cluster/design/forms/design_form.h"
#include "convert/routing_losses.h"

#include <QTableWidget>

#include <memory>
#include <optional>
#include <vector>

namespace halab::app {

using RoutingPtr = std::shared_ptr<const exports::AlertRouting>;

/// What a form would do to the routing.
struct RoutingPreview {
    RoutingPtr before, after;
    std::vector<convert::RoutingLoss> losses;
};

/// A route moves by a drag, by Ctrl+Up and Ctrl+Down, or by the buttons of tools().
class RoutingTable : public QTableWidget {
    Q_OBJECT

public:
    explicit RoutingTable(QWidget* parent);

    /// `routing` is nullptr while it is not known.
    void setRouting(RoutingPtr routing);
    /// Refuses moves until the next setRouting(), because the routes' numbers may have changed.
    void markOutdated() { m_isOutdated = true; }
    /// Shows `preview` instead of the routing. One without RoutingPreview::after ends the preview.
    void setPreview(const RoutingPreview& preview);
    QWidget* tools() const { return m_tools; }

Q_SIGNALS:
    void editRequested(const halab::lab::DesignEdit& edit);
    void partRequested(const halab::lab::DesignPart& part);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeTools();
    void refresh();
    void addRoute(
        const exports::AlertRouting& routing, const exports::RouteRow& route, const convert::AlertSelection& arrivals);
    /// Adds a row with one text, from `column` to the last one.
    void addNote(int column, const QString& text, const QColor& color);
    void fitToWidth();
    /// Returns the route of a table row, or nullptr for a note.
    const exports::RouteRow* routeAt(int row) const;
    /// Returns the row of the route with which the current one can change places, or -1. `direction` is -1 or 1.
    int findNeighbour(int direction) const;
    bool canMove(int row, int toRow) const;
    void requestMove(int row, int toRow);
    void openReceiver();
    void updateTools();

    RoutingPtr m_routing;
    RoutingPreview m_preview;
    std::vector<std::optional<exports::RouteRow>> m_routes; ///< By table row.
    int m_pressedRow = -1;
    bool m_isOutdated = false;
    QWidget* m_tools;
    QWidget *m_previewLabel = nullptr, *m_up = nullptr, *m_down = nullptr;
};

} // namespace halab::app
