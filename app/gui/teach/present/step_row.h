#pragma once

#include <QStringList>
#include <QWidget>

namespace halab::app {

/// Progress indicator on the projector. Shows the completed, current and upcoming steps of a lesson in a row, with a
/// dot for each pause point in the current step.
class StepRow : public QWidget {
    Q_OBJECT

public:
    struct Progress {
        QStringList stepTitles;
        /// The index of the current step in stepTitles. It is past the end if all steps are done.
        int currentStep = -1;
        /// The position within the current exercise step, counted in points at which the presentation pauses.
        /// `momentNumber` is the 1-based number of the displayed point. `momentCount` is the number of points reached
        /// so far.
        int momentNumber = 0, momentCount = 0;
        bool expectsMoreMoments = false;

        bool operator==(const Progress&) const = default;
    };

    explicit StepRow(QWidget* parent = nullptr);
    void setProgress(const Progress& progress);
    void setFontPixelSize(int pixels);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    qreal widthOf(int step, bool showsTitle) const;
    void paintStep(QPainter& painter, int step, qreal left, bool showsTitle) const;
    void paintDots(QPainter& painter, qreal left) const;

    Progress m_progress;
    int m_fontPixelSize = 18;
};

} // namespace halab::app
