#pragma once

// Draws one scene of a demo: what it is about, and below that its caption. The projector, the preview in the notes and
// the slides all use this widget. At 1280 × 720, no text is smaller than 24 pixels unless the picture needs that to
// fit. Everything scales with the widget.

#include "gui/teach/present/scene_frame.h"

#include <QWidget>

class QLabel;

namespace halab::app {

class CaptionPanel;
class JoinPanel;
class LaneView;
class SceneChart;
class ScenePointer;
class SceneText;
class TopologyView;
class VoteBoard;

class SceneView : public QWidget {
    Q_OBJECT

public:
    static constexpr QSize referenceSize{1280, 720};

    explicit SceneView(QWidget* parent = nullptr);

    /// Shows `frame`, with the lab's time in the corner of the caption.
    void showFrame(const SceneFrame& frame);
    /// Replaces the time in the corner of the caption, until the next frame.
    void setCornerText(const QString& text);
    /// Multiplies all sizes. The picture grows only as long as it fits.
    void setZoom(qreal zoom);
    /// Shows `widget`, which must be a child of this view, above the caption in place of the scene's subject. nullptr
    /// shows the subject again.
    void setReplacement(QWidget* widget);
    /// Returns the smallest font size, in pixels.
    qreal fontPixels() const;

    TopologyView* topologyView() const { return m_topology; }

protected:
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void updateLayout();
    QRect placeCaption(qreal em);
    void placeTimingMark(qreal em, int captionTop);
    bool showsBoard() const { return m_isVoteScene && !m_replacement; }
    QWidget* subjectWidget() const;

    TopologyView* m_topology;
    ScenePointer* m_pointer;
    SceneText* m_text;
    LaneView* m_lanes;
    SceneChart* m_chart;
    VoteBoard* m_board;
    CaptionPanel* m_caption;
    JoinPanel* m_join;
    QLabel* m_timingMark;
    QWidget* m_replacement = nullptr;
    lab::SceneSubject m_subject = lab::SceneSubject::Picture;
    QString m_cornerText;
    bool m_isVoteScene = false; ///< The scene is a question with its votes, or with nothing else to look at.
    qreal m_zoom = 1;
};

} // namespace halab::app
