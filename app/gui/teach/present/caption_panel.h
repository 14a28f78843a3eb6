#pragma once

#include "gui/teach/present/scene_frame.h"

#include <QFont>
#include <QWidget>

namespace halab::app {

/// The texts of a scene, as plain text.
struct SceneTexts {
    struct Choice {
        QString letter; ///< Empty for a number.
        QString text;
        int votes = -1; ///< -1 if no votes are shown.
        bool isCorrect = false;
    };

    QString lead = {}, caption = {}, details = {};
    QList<Choice> choices = {}; ///< In the scene of an answer, only the correct ones.
};

SceneTexts sceneTextsOf(const SceneFrame& frame);

/// The dark panel below a scene: its lead, its caption, a question's choices, and the progress through the steps.
/// Screen reader users get the same text from the notes window.
class CaptionPanel : public QWidget {
    Q_OBJECT

public:
    explicit CaptionPanel(QWidget* parent = nullptr);

    void setTexts(SceneTexts texts);
    /// Sets the text in the upper right corner, such as the lab's time.
    void setCornerText(const QString& text);
    /// `step` is zero-based, and equals `stepCount` at the end.
    void setProgress(int step, int stepCount);

    /// Lays out the texts for `width`, with `fontPixels` as their smallest size, and returns the height that they need.
    /// The font gets smaller than that only if the texts would be higher than `heightMax`.
    int layOut(int width, qreal fontPixels, int heightMax);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Block {
        enum class Role { Lead, Caption, Choice };

        Role role;
        QString text;
        QFont font;
        QRectF box;
        qsizetype choice = 0; ///< For Role::Choice: the index in SceneTexts::choices.
    };

    qreal placeBlocks(int width, qreal captionScale, int columnCount);
    qreal placeChoices(qreal top, qreal width, int columnCount);
    QFont fontOf(qreal scale, QFont::Weight weight) const;
    void paintChoiceMarks(QPainter& painter, const Block& block) const;
    void paintProgress(QPainter& painter) const;

    SceneTexts m_texts;
    QString m_cornerText;
    int m_step = 0, m_stepCount = 0;
    qreal m_em = 1; ///< The smallest font size, in pixels.
    QList<Block> m_blocks;
};

} // namespace halab::app
