#include "gui/inspector/pages/silence_tools.h"

#include "common/output/output_file.h"
#include "gui/inspector/pages/silence_dialog.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/user_file.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/session/lab_access.h"
#include "lab/silence_file.h"

#include <QFileInfo>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

QString displayFileName(const QString& path) { return sanitizeText(QFileInfo(path).fileName()); }

/// Reads the file and checks that it is a list of silences.
Result<std::string> readSilenceFile(const QString& path)
{
    auto text = readUserFile(path, lab::silenceFileBytesMax);
    HALAB_TRY(text);
    HALAB_TRY(lab::countSilences(*text));
    return text;
}

} // namespace

SilenceTools::SilenceTools(LabAccess& controller, QWidget* parent)
    : QWidget(parent)
    , m_controller(controller)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);
    auto* buttons = new QWidget(this);
    auto* row = new FlowLayout(buttons, 8, 6); // Wraps if the labels are long.
    m_newButton = new QPushButton(tr("New silence…"), this);
    m_newButton->setObjectName(QStringLiteral("newSilence"));
    m_saveButton = new QPushButton(tr("Save…"), this);
    m_saveButton->setObjectName(QStringLiteral("saveSilences"));
    m_importButton = new QPushButton(tr("Import…"), this);
    m_importButton->setObjectName(QStringLiteral("importSilences"));
    for (auto* button : {m_newButton, m_saveButton, m_importButton})
        row->addWidget(button);
    setDisabledReason({});
    column->addWidget(buttons);
    m_statusLabel = new WrapLabel(this);
    m_statusLabel->setObjectName(QStringLiteral("silencesSaid"));
    m_statusLabel->hide();
    column->addWidget(m_statusLabel);
    connect(m_newButton, &QPushButton::clicked, this, &SilenceTools::openSilenceDialog);
    connect(m_saveButton, &QPushButton::clicked, this, &SilenceTools::chooseSaveFile);
    connect(m_importButton, &QPushButton::clicked, this, &SilenceTools::chooseImportFile);
    const auto applyTheme = [this] { m_newButton->setIcon(symbolIcon(Symbol::Plus, Theme::instance().colors().text)); };
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    applyTheme();
}

void SilenceTools::setNode(const QString& node)
{
    if (node == m_node)
        return;
    m_node = node;
    showStatus({});
}

void SilenceTools::setDisabledReason(const QString& reason)
{
    const auto updateButton = [&reason](QPushButton* button, const QString& toolTip) {
        button->setEnabled(reason.isEmpty());
        button->setToolTip(reason.isEmpty() ? toolTip : reason);
    };
    updateButton(m_newButton, {});
    updateButton(m_saveButton, tr("Save all silences to a file, in the format of amtool silence query -o json"));
    updateButton(m_importButton, tr("Import silences from such a file, like amtool silence import"));
}

void SilenceTools::disableChanges(const QString& reason)
{
    for (auto* button : {m_newButton, m_importButton}) {
        button->setEnabled(false);
        button->setToolTip(reason);
    }
}

QString SilenceTools::statusText() const { return m_statusLabel->text(); }

void SilenceTools::showStatus(const QString& text, bool isError)
{
    setLook(m_statusLabel, "role", isError ? QStringLiteral("error") : QStringLiteral("muted"));
    m_statusLabel->setText(text);
    m_statusLabel->setVisible(!text.isEmpty());
}

void SilenceTools::openSilenceDialog()
{
    auto* dialog = new SilenceDialog(m_controller, m_node, window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &SilenceDialog::created, this, &SilenceTools::silencesChanged);
    dialog->open();
}

void SilenceTools::chooseSaveFile()
{
    chooseNewFile(this,
        {.title = tr("Save the silences of %1").arg(m_node),
            .filters = tr("Silences (*.json)"),
            .initialPath = m_lastFolder + QStringLiteral("silences.json")},
        [this](const QString& path) { saveTo(path); });
}

void SilenceTools::chooseImportFile()
{
    chooseFile(this,
        {.title = tr("Import silences into %1").arg(m_node),
            .filters = tr("Silences (*.json);;All files (*)"),
            .initialPath = m_lastFolder},
        [this](const QString& path) { importFrom(path); });
}

void SilenceTools::saveTo(const QString& path)
{
    m_lastFolder = QFileInfo(path).path() + u'/';
    const auto onResponse = [this, path, node = m_node](const LabAccess::Answer& reply) {
        if (node != m_node)
            return;
        const Result<std::string> file = reply.status == 200
            ? lab::exportSilences(reply.body.toStdString())
            : Result<std::string>(fail(ErrorKind::Network, reply.body.toStdString()));
        if (!file)
            return showStatus(
                tr("%1 did not send its silences: %2").arg(node, sanitizeText(file.error().message)), true);
        const auto written = writeOutputFile(path.toStdString(), OutputKind::Silences, *file);
        if (!written)
            return showStatus(tr("Not saved: %1").arg(sanitizeText(written.error().toString())), true);
        deliverSavedFile(path);
        m_controller.noteOpened(node + QLatin1String(lab::silencesSavedSuffix));
        const auto count = int(lab::countSilences(*file).value_or(0));
        const auto name = displayFileName(path);
        showStatus(count == 0 ? tr("%1 has no silences, so %2 contains an empty list.").arg(node, name)
                : count == 1  ? tr("1 silence saved to %1.").arg(name)
                              : tr("%1 silences saved to %2.").arg(count).arg(name));
    };
    m_controller.request(m_node, "GET", "/api/v2/silences", {}, this, onResponse);
}

void SilenceTools::importFrom(const QString& path)
{
    m_lastFolder = QFileInfo(path).path() + u'/';
    const auto file = readSilenceFile(path);
    if (!file)
        return showStatus(
            tr("%1 was not imported: %2.").arg(displayFileName(path), sanitizeText(file.error().message)), true);
    const auto sendRequest = [this, node = m_node](const http::Request& request, const auto& onResponse) {
        m_controller.request(node, QByteArray::fromStdString(request.method), QByteArray::fromStdString(request.path),
            QByteArray::fromStdString(request.body), this, [onResponse](const LabAccess::Answer& reply) {
                if (reply.status == 0)
                    return onResponse(fail(ErrorKind::Network, reply.body.toStdString()));
                http::Response response;
                response.status = reply.status;
                response.body = reply.body.toStdString();
                onResponse(std::move(response));
            });
    };
    lab::importSilences(sendRequest, *file, [this, node = m_node](const Result<lab::SilenceImportResult>& imported) {
        if (node != m_node)
            return;
        Q_EMIT silencesChanged();
        if (!imported)
            return showStatus(
                tr("%1 did not accept the silences: %2").arg(node, sanitizeText(imported.error().message)), true);
        const auto count = int(imported->acceptedCount);
        const auto importedText = count == 1 ? tr("1 silence imported.") : tr("%1 silences imported.").arg(count);
        if (imported->rejections.empty())
            return showStatus(importedText);
        showStatus(tr("%1 %2 refused: %3")
                       .arg(importedText)
                       .arg(imported->rejections.size())
                       .arg(sanitizeText(imported->rejections.front())),
            true);
    });
}

} // namespace halab::app
