#include "gui/operate/export/export_changes_dialog.h"

#include "base/text.h"
#include "common/output/export_folder.h"
#include "common/output/file_patch.h"
#include "common/output/output_folder.h"
#include "deploy/secrets.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/diff_view.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

/// Returns the changes of the deployed files, and adds the other files that change to `otherPaths`.
FilePatch makeDeployedPatch(const ExportFolder& planned, std::vector<std::string>& otherPaths)
{
    const auto secrets = deploy::findSecrets(deploy::readDeployment(planned.readFiles()).deployment);
    FilePatch out{.folder = planned.files.path()};
    for (const auto& [path, change] : planned.files.changes()) {
        const std::string after = change.after.value_or("");
        if (roleOfExportedFile(path) == GeneratedFile::Role::Deployed && !isOutputMetadata(path))
            out.files[path] = {.before = change.before,
                .after = after,
                .isRemoved = !change.after,
                .secretLines = redact::SecretLines(path, {change.before.value_or(""), after}, secrets)};
        else if (!isOutputMetadata(path) || path == exports::projectSettingsName)
            otherPaths.push_back(path);
    }
    return out;
}

} // namespace

ExportChangesDialog::ExportChangesDialog(const ExportFolder& planned, QWidget* parent)
    : QDialog(parent)
{
    constexpr int widthEm = 56, heightEm = 36, margin = 20, spacing = 12;
    std::vector<std::string> otherPaths;
    const FilePatch patch = makeDeployedPatch(planned, otherPaths);
    const bool hasChanges = !patch.files.empty();
    const QString name = sanitizeLine(std::string(fileNameOf(patch.folder)));
    setObjectName(QStringLiteral("exportChanges"));
    setWindowTitle(tr("Update the export"));
    setAttribute(Qt::WA_DeleteOnClose);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(margin, margin, margin, margin);
    column->setSpacing(spacing);
    column->addWidget(makePlainLabel(
        (hasChanges ? tr("These lines change in %1") : tr("No file of the servers changes in %1")).arg(name), "title",
        this));
    if (hasChanges)
        column->addWidget(makeDiffView(patch.toMaskedDiff(), this), 1);
    QStringList notes;
    if (!otherPaths.empty())
        notes << tr("Also written: %1.").arg(sanitizeLine(joined(otherPaths)));
    if (!listBackedUpFiles(planned).empty())
        notes << tr("Your previous files go to %1.").arg(QString::fromUtf8(outputBackupName));
    column->addWidget(makePlainLabel(notes.join(u' '), "muted", this));
    auto* cancel = makePushButton(this, "cancelChanges", tr("Cancel"));
    auto* write = makePushButton(this, "writeChanges", tr("Write the files"));
    write->setProperty("kind", "primary");
    write->setDefault(true);
    write->setFocus();
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(write, &QPushButton::clicked, this, &QDialog::accept);
    auto* row = new QHBoxLayout;
    row->addStretch(1);
    row->addWidget(cancel);
    row->addWidget(write);
    column->addLayout(row);
    resize(QSize(widthEm * Theme::letter(), hasChanges ? heightEm * Theme::letter() : 0).boundedTo(parent->size()));
}

} // namespace halab::app
