#pragma once

#include <QFrame>
#include <QList>

class QToolButton;

namespace halab::app {

class TopologyView;

/// The toolbar above the topology view. Its buttons show or hide each kind of message, and switch to the table view.
/// For a user's own cluster it also has buttons to fire an alert, show the weak spots, start a drill and export.
class LayerBar : public QFrame {
    Q_OBJECT

public:
    LayerBar(TopologyView& topology, QWidget* parent);

    void setCluster(bool isCluster);
    QToolButton* drillButton() const { return m_drill; }
    QToolButton* weakSpotsButton() const { return m_weakSpots; }
    QToolButton* exportButton() const { return m_export; }
    QToolButton* fireButton() const { return m_fire; }
    QToolButton* tableButton() const { return m_table; }
    /// Returns the toggle buttons, one per kind of message.
    const QList<QToolButton*>& layerToggles() const { return m_layerToggles; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QToolButton* makeButton(const char* name, const QString& text, const QString& toolTip, const char* styleKind);
    void makeLayerToggles(TopologyView& topology);
    void updateLayout();
    void applyTheme();

    QToolButton* m_fire;
    QToolButton* m_weakSpots;
    QToolButton* m_drill;
    QToolButton* m_export;
    QList<QToolButton*> m_layerToggles;
    QToolButton* m_table = nullptr;
};

} // namespace halab::app
