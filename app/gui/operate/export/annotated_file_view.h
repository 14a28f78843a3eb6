#pragma once

// A read-only view of an exported file that highlights added and changed lines. The reason for each change appears in a
// column next to the lines, or below them in a narrow window.

#include "deploy/annotated_line.h"

#include <QTextEdit>

namespace halab::app {

class AnnotatedFileView : public QTextEdit {
    Q_OBJECT

public:
    explicit AnnotatedFileView(QWidget* parent = nullptr);

    /// Shows an exported file and highlights its added and changed lines. `isNew` means that the export generated the
    /// whole file. In that case, highlights only the lines that carry an explanation (AnnotatedLine::reason).
    void show(const QString& path, const deploy::AnnotatedLines& lines, bool isNew);
    void setReasonsShown(bool shown);
    /// Returns the file's contents as they will be saved.
    QString text() const { return m_text; }
    /// Moves to the next (+1) or previous (-1) annotation, wrapping around.
    void goToAnnotation(int direction);
    /// Takes the focus, and selects the file's line with this zero-based index.
    void selectLine(int line);

    /// A range of lines that the export added or changed, with the explanation for that change. The view highlights
    /// these lines.
    struct Annotation {
        int first = 0, last = 0; ///< The first and last highlighted line of the file. Zero-based and inclusive.
        QString reason;
        /// True if the effect that `reason` describes was confirmed by a measurement.
        bool isMeasured = false;
        /// True if the export modified these lines, false if it added them.
        bool isChanged = false;
    };
    /// Describes an annotation for screen readers: "lines 5 to 6, added. Without it …"
    QString accessibleText(const Annotation& annotation) const;

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    QMimeData* createMimeDataFromSelection() const override;

private:
    void rebuildDocument();
    void positionMarginWidgets();
    bool hasReasonColumn() const;
    int gutterWidth() const;
    /// Returns the index of the annotation that covers `line`, or -1.
    int annotationAt(int line) const;
    QRect rectOfLines(int first, int last) const;
    void paintLineNumbers(QPainter& painter, int width) const;
    void paintReasons(QPainter& painter, int width) const;
    void highlightAnnotation(int annotation);

    QString m_path, m_text;
    QStringList m_lines;
    QList<Annotation> m_annotations;
    /// Maps each QTextBlock number to its line in the file. The value is -1 for a block that shows an annotation
    /// between the file's lines.
    QList<int> m_lineOfBlock;
    QList<int> m_blockOfLine;
    bool m_showsAnnotations = true;
    /// Whether the annotations had their own column, instead of being inline, when the document was last built.
    bool m_hadReasonColumn = false;
    int m_highlighted = -1; ///< the annotation under the mouse or text cursor, or -1
    QWidget* m_lineNumberGutter = nullptr;
    QWidget* m_reasonColumn = nullptr;
};

} // namespace halab::app
