#pragma once

#include "gui/inspector/figures/comparison.h"
#include "gui/session/inspector_page.h"

#include <optional>

class QComboBox;
class QVBoxLayout;

namespace halab::app {

class FigureView;
class WrapLabel;

/// The inspector page that compares two nodes: silences, alerts, notification log, peers and configuration of two
/// Alertmanagers, or targets, rules and alerts of two Prometheus servers. Differences are highlighted and listed first.
class ComparePage : public InspectorPage {
    Q_OBJECT

public:
    explicit ComparePage(QWidget* parent);

    void show(const InspectionTarget& inspected) override;
    using QWidget::show;
    void clear() override;

    const QList<FigureView*>& tables() const { return m_tables; }
    QString summary() const;

private:
    struct Aspect;
    static QList<Aspect> aspects();

    void populateSelectors(const lab::Snapshot& snapshot);
    /// Returns the node's response body for an API path at the time that the inspector shows, or std::nullopt if none
    /// was recorded.
    static std::optional<QByteArray> recordedResponse(
        const InspectionTarget& inspected, const QString& node, const QByteArray& path);
    static NodeItems collectItems(const Aspect& aspect, const InspectionTarget& inspected, const QString& node);
    void showTables(const QList<NodeComparison>& comparisons);

    QVBoxLayout* m_column;
    QComboBox* m_leftSelector;
    QComboBox* m_rightSelector;
    WrapLabel* m_summary;
    QList<FigureView*> m_tables;
};

} // namespace halab::app
